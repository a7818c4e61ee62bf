package fault

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// MaxRequests is the most faults in one list.
const MaxRequests = 200

// Requests is many faults at requests, each at the first request that fits it. So a rare request keeps no other fault waiting.
type Requests struct {
	Each  []Request         `yaml:"each"`
	Limit yamlfile.Duration `yaml:"limit"` // no fault begins after this time

	onRequests
}

// RequestsOf returns the faults at requests that an action has.
func RequestsOf(action stage.Action) []Request {
	switch action := action.(type) {
	case *Requests:
		return action.Each
	case *Request:
		return []Request{*action}
	}
	return nil
}

func (*Requests) Key() string { return "requests" }

func (*Requests) Does() string {
	return "waits for many requests at once, and makes each go wrong as `request` does"
}

// InFirstStart implements [stage.Early].
func (all *Requests) InFirstStart() bool { return len(all.Each) > 0 && all.Each[0].InFirstStart() }

func (all *Requests) Needs() []system.Ability {
	needs := []system.Ability{system.Packets}
	for _, r := range all.Each {
		needs = append(needs, r.Needs()...)
	}
	return needs
}

func (all *Requests) Validate(v stage.Value) {
	if len(all.Each) == 0 || len(all.Each) > MaxRequests {
		v.At("each").Wrong("needs 1 to %d entries, such as {from: api, name: COMMIT*, then: lose-reply}", MaxRequests)
		return
	}
	if all.Limit < 0 {
		v.At("limit").Wrong("must not be negative")
	}
	for i, r := range all.Each {
		at := v.At("each", i)
		if r.Validate(at); r.InFirstStart() != all.InFirstStart() {
			at.Wrong("only some entries have `during`: give those a step of their own")
		} else if r.needsHeal() && r.Then.Is(request.Actions()...) && r.Then != request.Forget && !r.InFirstStart() {
			at.Wrong("%s must end by itself in a list: add `for`", r.Then)
		}
	}
}

// Do ends when each fault has acted and is over, or when none has begun for the time of the step.
func (all *Requests) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if all.InFirstStart() {
		return all.conclude(s, st, s.Cluster.FirstStrikes())
	}
	if s.Cluster.LAN() == nil {
		return nil, errors.New("faults at requests need machines: set `machines: true` in the system file")
	}
	rules, err := all.rules(s.System, s.Cluster.Nodes(), func(sel selector.Selector) ([]string, error) { return s.Pick(ctx, st, sel, stage.AnyNode) })
	if err != nil {
		return nil, err
	}
	for i := range rules {
		rules[i].AtOnce = s.Armed != nil
	}
	c := &armedStep{Requests: all, stage: s, step: st, set: s.Cluster.LAN().Trap().Arm(rules)}
	if s.Armed != nil {
		c.over = s.Armed(c.set)
	}
	if err := c.follow(ctx); err != nil {
		c.set.End()
		return nil, err
	}
	s.SetMark()
	return all.conclude(s, st, c.set.Strikes())
}

func (all *Requests) rules(sys *system.System, nodes []string, pick func(selector.Selector) ([]string, error)) (rules []trap.Rule, err error) {
	for _, r := range all.Each {
		rule, wrong := r.rule(sys, nodes, pick)
		rules, err = append(rules, rule), cmp.Or(err, wrong)
	}
	return rules, err
}

// conclude returns the node of the first strike. A written scenario needs each of its faults, and a drawn one any.
func (all *Requests) conclude(s *stage.Stage, st stage.Step, strikes []*trap.Strike) ([]string, error) {
	for i, r := range all.Each {
		if s.Lenient && len(strikes) > 0 || slices.ContainsFunc(strikes, func(k *trap.Strike) bool { return k.Hit().Rule == i }) {
			continue
		}
		now := record.Monotonic()
		s.EnterPast(&r, check.Fault{Name: st.Name, Kind: r.Key(), Target: r.String(), From: now, To: now, MinEffect: map[string]float64{stage.EffectHits: 1}})
		text := fmt.Sprintf("no request %s came at which %s was possible; %s lists those that were seen", &r, r.Then, runfolder.RequestTotalsFile)
		if r.Then.WhileIdle() {
			text = fmt.Sprintf("no connection was idle whose last request was %s; %s lists those that were under `resting`", &r, runfolder.RequestTotalsFile)
		} else if r.Then.Answers() {
			text += ", and under `allows` the errors that their protocols had for them"
		} else if r.Then == request.CutReply {
			text += ", and under `allows` whether their replies could be cut"
		}
		return nil, &stage.Late{Text: text, MustHappen: stage.MayHappen}
	}
	hit := strikes[0].Hit()
	return []string{hit.Then.Victim(hit.Caller, hit.Callee)}, nil
}
