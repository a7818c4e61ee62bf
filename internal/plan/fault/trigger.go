package fault

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/network"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// Trigger acts on links when a matching message passes.
type Trigger struct {
	onLinks
	When      When              `yaml:"when"`
	Reactions []Reaction        `yaml:"do"`
	Phase     string            `yaml:"phase"` // before (default): the faults affect this message too; after: only later ones
	Times     int               `yaml:"times"` // maximum number of firings; default 1, -1: no limit
	Delay     yamlfile.Duration `yaml:"delay"` // time from the message to the reactions
}

// When selects messages.
type When struct {
	Ends    `yaml:",inline"`
	Kind    string `yaml:"kind"`    // request (default) or response
	Method  string `yaml:"method"`  // default: any
	Match   string `yaml:"match"`   // an expression over the fields of the body
	Request string `yaml:"request"` // for a response: an expression over the body of its request
	Nth     uint64 `yaml:"nth"`     // fires from the n-th such message on
	Per     string `yaml:"per"`     // a field of the body: fires once for each of its values
}

// Reaction is one thing that a trigger does.
type Reaction struct {
	For    yamlfile.Duration `yaml:"for"` // the fault ends after this time; default: when the trigger ends
	Action stage.Reaction
}

// MoreKeys implements yamlfile.Extended.
func (Reaction) MoreKeys() []string { return stage.Keys(Reactions()) }

// MarshalYAML implements yaml.Marshaler.
func (c Reaction) MarshalYAML() (any, error) {
	if c.Action == nil { // Validate reports this
		return yamlfile.Mapping()
	}
	return yamlfile.Mapping(append([]any{c.Action.Key(), c.Action}, yamlfile.Fields(c)...)...)
}

func (*Trigger) Key() string { return "trigger" }
func (*Trigger) Does() string {
	return "acts on links when a matching message passes"
}
func (*Trigger) Words() stage.Words  { return networkWords(disturbed) }
func (*Trigger) Proof() []string     { return []string{stage.EffectFired, stage.EffectHits} }
func (*Trigger) Moves() []stage.Move { return nil }

func (t *Trigger) Needs() []system.Ability {
	all := append(t.When.needs(), system.Messages)
	for _, c := range t.Reactions {
		if c.Action != nil && slices.Contains(c.Action.Needs(), system.ClientFaults) {
			all = append(all, system.ClientFaults)
		}
	}
	return all
}

func (t *Trigger) Validate(v stage.Value) {
	t.When.validate(v.At("when"))
	if len(t.Reactions) == 0 {
		v.Wrong("does nothing: add the key `do` with a list of actions")
	}
	for i := range t.Reactions {
		t.Reactions[i].validate(v.At("do", i))
	}
	// The actions in `do` have been validated already, so HealAll is only a placeholder for them.
	v.Rejected(t.change("x", chaos.AllLinks(), chaos.Changes{chaos.HealAll{}}).Validate(), "when")
}

func (c *Reaction) validate(v stage.Value) {
	found, ok := stage.ReadOne(v, Reactions())
	if !ok {
		return
	}
	c.Action = found
	key := found.Key()
	found.Validate(v.At(key))
	if _, ok := found.(stage.Fault); !ok && c.For != 0 {
		v.At("for").Wrong("%s has no duration: remove the key `for`", key)
	}
	if p, ok := found.(*Partition); ok && p.names(selector.Rest) && p.names(selector.Source, selector.Target) {
		v.At(key, "groups").Wrong("rest cannot be used together with $source or $target: name the nodes")
	}
}

// change returns the change at the proxy.
func (t *Trigger) change(name string, on chaos.Targets, do chaos.Changes) chaos.AddTrigger {
	return chaos.AddTrigger{
		Name: name, Phase: t.Phase, Times: t.Times, AfterMS: milliseconds(t.Delay), Do: do,
		When: chaos.When{
			Targets: on, Kind: t.When.Kind, Method: t.When.Method, Match: t.When.Match, Request: t.When.Request, Nth: t.When.Nth, Per: t.When.Per,
		},
	}
}

// Do adds the trigger. The ledger counts it as an active fault at once, before it fires, on every link that it can affect.
func (t *Trigger) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	on, err := t.When.targets(ctx, s, st)
	if err != nil {
		return nil, err
	}
	var do chaos.Changes
	for i, c := range t.Reactions {
		changes, err := c.Action.Changes(ctx, s, st, nameOfFiring(st.Name, i), time.Duration(c.For))
		if err != nil {
			return nil, err
		}
		do = append(do, changes...)
	}
	var possible chaos.Changes
	messages := 0
	for _, l := range s.Cluster.Links() {
		if !l.IsIn(on) {
			continue
		}
		messages++
		changes, err := forMessageOn(l, do)
		if err != nil {
			return nil, err
		}
		possible = append(possible, changes...)
	}
	target := stage.Target{Text: "a message on " + plural.Agree(messages, "", "one of ") + plural.Count(messages, "link")}
	target.Affected = network.EffectOf(possible, s.Cluster.AllLinks()).Affected
	if _, err := s.Begin(ctx, t, st, target); err != nil {
		return nil, err
	}
	return nil, s.Cluster.Network().Apply(ctx, t.change(st.Name, on, do))
}

// nameOfFiring returns the name for the fault of a trigger's reaction i. $n in it stands for the number of the firing.
func nameOfFiring(trigger string, i int) string {
	return fmt.Sprintf("%s%d.$n", proxy.FiringsOf(trigger), i+1)
}

// SelectedMethod implements [stage.OfMethod].
func (t *Trigger) SelectedMethod() string { return t.When.Method }

// Count implements [stage.Counting].
func (*Trigger) Count(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	t, err := s.Net.Trigger(ctx, e.Name)
	if err != nil {
		return err
	}
	e.Effect[stage.EffectFired] = float64(t.Fired - t.Failed)
	return nil
}

// End removes the trigger and the faults that it added.
func (*Trigger) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	t, err := s.Net.EndTrigger(ctx, e.Name)
	if err != nil {
		return err
	}
	e.Effect[stage.EffectFired] = float64(t.Fired - t.Failed)
	if t.Failed > 0 {
		s.Note("trigger", runfolder.Obstacle, fmt.Errorf("the proxy rejected the changes of trigger %s, %s: %s",
			e.Name, plural.Count(t.Failed, "time"), t.LastError))
	}
	return nil
}
