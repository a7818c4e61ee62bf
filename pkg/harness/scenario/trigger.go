package scenario

import (
	"context"
	"fmt"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/check"
)

// trigger acts on links when a matching message passes.
type trigger struct {
	When  when       `yaml:"when"`
	Do    []reaction `yaml:"do"`
	Phase string     `yaml:"phase"` // before (default): the faults affect this message too; after: only later ones
	Times int        `yaml:"times"` // maximum number of firings; default 1, -1: no limit
	Delay Duration   `yaml:"delay"` // time from the message to the reactions
}

// when selects messages.
type when struct {
	ends    `yaml:",inline"`
	Kind    string `yaml:"kind"`    // request (default) or response
	Method  string `yaml:"method"`  // default: any
	Match   string `yaml:"match"`   // an expression over the fields of the body
	Request string `yaml:"request"` // for a response: an expression over the body of its request
	Nth     uint64 `yaml:"nth"`     // fires from the n-th such message on
	Per     string `yaml:"per"`     // a field of the body: fires once for each of its values
}

// reaction is one thing that a trigger does.
type reaction struct {
	For    Duration `yaml:"for"` // the fault ends after this time; default: when the trigger ends
	action triggerAction
}

func (reaction) actions() []definition { return actionsOf[triggerAction]() }

// MoreKeys implements yamlfile.Extended.
func (c reaction) MoreKeys() []string { return keysOf(c.actions()) }

func (*trigger) endedBy() ending   { return byHeal }
func (*trigger) effects() []string { return []string{effectFired, effectHits} }

func (t *trigger) validate(v value, st *Step) {
	t.When.validate(v.at("when"))
	if len(t.Do) == 0 {
		v.Wrong("does nothing: add the key `do` with a list of actions")
	}
	for i := range t.Do {
		t.Do[i].validate(v.at("do", i), st)
	}
	// The actions in `do` have been validated already, so HealAll is only a placeholder for them.
	v.rejected(t.change("x", chaos.AllLinks(), chaos.Changes{chaos.HealAll{}}).Validate(), "when")
}

func (c *reaction) validate(v value, st *Step) {
	key, found := v.action(*c)
	if found == nil {
		return
	}
	c.action = found.(triggerAction)
	found.validate(v.at(key), st)
	if _, ok := found.(faultAction); !ok && c.For != 0 {
		v.at("for").Wrong("%s has no duration: remove the key `for`", key)
	}
	if p, ok := found.(*partition); ok && p.names(targetRest) && p.names(targetSource, targetTarget) {
		v.at(key, "groups").Wrong("rest cannot be used together with $source or $target: name the nodes")
	}
}

// change returns the change at the proxy.
func (t *trigger) change(name string, on chaos.Targets, do chaos.Changes) chaos.AddTrigger {
	return chaos.AddTrigger{
		Name: name, Phase: t.Phase, Times: t.Times, AfterMS: milliseconds(t.Delay), Do: do,
		When: chaos.When{
			Targets: on, Kind: t.When.Kind, Method: t.When.Method, Match: t.When.Match, Request: t.When.Request, Nth: t.When.Nth, Per: t.When.Per,
		},
	}
}

// do adds the trigger. The ledger counts it as an active fault at once, before it fires, on every link that it can affect.
func (t *trigger) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	on, err := t.When.targets(ctx, r, st)
	if err != nil {
		return nil, err
	}
	var do chaos.Changes
	for i, c := range t.Do {
		changes, err := c.action.changes(ctx, r, st, nameOfFiring(st.Name, i), c.For)
		if err != nil {
			return nil, err
		}
		do = append(do, changes...)
	}
	var possible chaos.Changes
	messages := 0
	for _, l := range r.cluster.Links() {
		if !selects(on, l) {
			continue
		}
		messages++
		changes, err := forMessageOn(l, do)
		if err != nil {
			return nil, err
		}
		possible = append(possible, changes...)
	}
	f := proxyFault{links: proxyFaultOf(possible, r.cluster.Links()).links}
	if _, err := r.begin(ctx, st, fmt.Sprintf("a message on one of %d links", messages), nil, f); err != nil {
		return nil, err
	}
	return nil, r.net.apply(ctx, t.change(st.Name, on, do))
}

// nameOfFiring returns the name for the fault of a trigger's reaction i. $n in it stands for the number of the firing.
func nameOfFiring(trigger string, i int) string {
	return fmt.Sprintf("%s%d.$n", firingsOf(trigger), i+1)
}

// firingsOf returns the common name prefix of a trigger's faults.
func firingsOf(trigger string) string { return trigger + "." }

// end removes the trigger and the faults that it added.
func (*trigger) end(ctx context.Context, r *run, e *entry) error {
	t, err := r.net.endTrigger(ctx, e.Name)
	if err != nil {
		return err
	}
	e.Effect[effectFired] = float64(t.Fired - t.Failed)
	if t.Failed > 0 {
		r.addFinding("trigger", check.Unknown, fmt.Errorf("the proxy rejected the changes of trigger %s, %d times: %s", e.Name, t.Failed, t.LastError))
	}
	return nil
}

// firedRetry is the time between two requests that ask the proxy whether a trigger has fired.
const firedRetry = 10 * time.Millisecond

// awaitFired waits until a trigger has fired.
func (r *run) awaitFired(ctx context.Context, name string) error {
	for {
		t, err := r.net.Trigger(ctx, name)
		if err != nil || t.Fired > 0 {
			return err
		}
		if err := sleepUntil(ctx, time.Now().Add(firedRetry)); err != nil {
			return err
		}
	}
}
