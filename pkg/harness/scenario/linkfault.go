package scenario

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
)

// linkFault is embedded in actions that put faults on links.
type linkFault struct{}

func (linkFault) endedBy() ending   { return byHeal }
func (linkFault) effects() []string { return []string{effectHits} }

// ends selects links by the nodes at their ends.
type ends struct {
	From Selector `yaml:"from"` // the callers; default all
	To   Selector `yaml:"to"`   // the nodes that they call; default all
}

func (e ends) validate(v value) {
	v.at("from").optionalNodes(e.From)
	v.at("to").optionalNodes(e.To)
}

// resolve returns the nodes at both ends; nil stands for all.
func (e ends) resolve(ctx context.Context, r *run, st *Step) (from, to []string, err error) {
	if e.From.given() {
		if from, err = r.pick(ctx, st, e.From, anyNode); err != nil {
			return nil, nil, err
		}
	}
	if e.To.given() {
		to, err = r.pick(ctx, st, e.To, anyNode)
	}
	return from, to, err
}

func (e ends) targets(ctx context.Context, r *run, st *Step) (chaos.Targets, error) {
	from, to, err := e.resolve(ctx, r, st)
	if from == nil && to == nil {
		return chaos.AllLinks(), err
	}
	return chaos.Between(from, to), err
}

// doOnLinks carries out a step whose action consists of changes at the proxy.
func (r *run) doOnLinks(ctx context.Context, st *Step, a triggerAction) ([]string, error) {
	changes, err := a.changes(ctx, r, st, st.Name, 0)
	if err != nil {
		return nil, err
	}
	return nil, r.addFaults(ctx, st, changes)
}

// addFaults makes changes at the proxy and enters them in the ledger.
func (r *run) addFaults(ctx context.Context, st *Step, changes chaos.Changes) error {
	f := proxyFaultOf(changes, r.cluster.Links())
	target := fmt.Sprintf("%d links", len(f.links))
	if named, ok := st.action.(fmt.Stringer); ok {
		target = named.String()
	}
	if _, err := r.begin(ctx, st, target, nil, f); err != nil {
		return err
	}
	return r.net.apply(ctx, changes...)
}

// proxyFault describes changes at the proxy for the ledger.
type proxyFault struct {
	links     []cluster.Link // links that the changes affect
	direction string         // partitions only: see check.Fault.Direction
	counted   []string       // names under which the proxy counts this effect; empty: all
	undo      chaos.Changes  // changes that end the fault
}

func proxyFaultOf(changes chaos.Changes, all []cluster.Link) proxyFault {
	var f proxyFault
	on := func(has func(cluster.Link) bool) {
		for _, l := range all {
			if has(l) && !slices.Contains(f.links, l) {
				f.links = append(f.links, l)
			}
		}
	}
	for _, c := range changes {
		switch c := c.(type) {
		case chaos.Partition:
			on(func(l cluster.Link) bool { return losesCalls(c.Cut(l.From, l.To)) })
			f.direction = cmp.Or(c.OneWay, check.DirectionBoth)
			f.counted = append(f.counted, chaos.ModeBlackHole, chaos.ModeRefuse)
			f.undo = append(f.undo, chaos.Heal{Name: c.Name})
		case chaos.AddFault:
			on(func(l cluster.Link) bool { return selects(c.Targets, l) })
			f.counted = append(f.counted, c.Fault.Type)
			f.undo = append(f.undo, chaos.RemoveFault{Name: c.Fault.Name})
		case chaos.AddToxic:
			on(func(l cluster.Link) bool { return c.Link == l.Name() })
			f.counted = append(f.counted, c.Toxic.Type)
			f.undo = append(f.undo, chaos.RemoveToxic{Link: c.Link, Name: c.Toxic.Name})
		case chaos.AddPreset:
			on(func(l cluster.Link) bool { return selects(c.Targets, l) })
			f.undo = append(f.undo, chaos.RemovePreset{Name: c.Name})
		case chaos.ResetConnections:
			on(func(l cluster.Link) bool { return selects(chaos.Targets(c), l) })
		}
	}
	return f
}

// losesCalls reports whether a cut stops every call. It returns false for a cut that loses only replies. Package check derives those
// losses from the partition's direction.
func losesCalls(c link.Cut) bool { return c.Refused || c.Lost[stream.Upstream] }

func selects(on chaos.Targets, l cluster.Link) bool {
	return on.All || (len(on.From) == 0 || slices.Contains(on.From, l.From)) && (len(on.To) == 0 || slices.Contains(on.To, l.To))
}

// forMessageOn returns the changes that a trigger makes for a message on a link.
func forMessageOn(l cluster.Link, changes chaos.Changes) (chaos.Changes, error) {
	text, err := json.Marshal(changes)
	if err != nil {
		return nil, err
	}
	back := cluster.Link{From: l.To, To: l.From, Port: l.Port}
	words := strings.NewReplacer(targetSource, l.From, targetTarget, l.To, wordLink, l.Name(), wordReverse, back.Name())
	var made chaos.Changes
	err = json.Unmarshal([]byte(words.Replace(string(text))), &made)
	return made, err
}

// In the changes of a trigger, these placeholders stand for the link of the matching message and for the opposite link.
const (
	wordLink    = "$link"
	wordReverse = "$reverse"
)
