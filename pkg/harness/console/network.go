package console

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/harness/cluster"
)

const (
	delayMS   = 200 // the action Delay adds this; longer than a heartbeat interval, shorter than most election timeouts
	dropShare = 0.5 // share of requests that the action Drop drops
)

// planFault returns the step that adds a fault between nodes.
func (c *Console) planFault(a Action) (step, error) {
	shell := c.options.Shell
	var s step
	var change chaos.Change
	switch name := a.From + "-to-" + a.To; a.Do {
	case Isolate:
		var others []string
		for _, id := range c.cluster.Nodes() {
			if id != a.Node && c.hasRun(id) {
				others = append(others, id)
			}
		}
		change = chaos.Partition{Name: a.Node + "-alone", Groups: [][]string{{a.Node}, others}}
		s.Text, s.Shown = c.history.title(a.Node)+" was isolated.", shell.isolate(a.Node, others)
	case Cut:
		change = chaos.Partition{Name: name, Groups: [][]string{{a.From}, {a.To}}, Direction: chaos.DirectionOneWay, OneWay: chaos.OneWayPackets}
		s.Text, s.Shown = fmt.Sprintf("The link from %s to %s was cut.", a.From, a.To), shell.cut(name, a)
	case Delay:
		if c.system.Protocol == "" {
			return c.planLatency(a), nil
		}
		f := fault.Fault{Name: "late-" + name, Type: fault.Delay, DelayMS: delayMS}
		change = chaos.AddFault{Targets: chaos.Between([]string{a.From}, []string{a.To}), Fault: f}
		s.Text, s.Shown = fmt.Sprintf("Requests from %s to %s arrive %d ms late.", a.From, a.To, delayMS), shell.fault(f, a)
	case Drop:
		f := fault.Fault{Name: "lossy-" + name, Type: fault.Drop, Probability: new(dropShare)}
		change = chaos.AddFault{Targets: chaos.Between([]string{a.From}, []string{a.To}), Fault: f}
		s.Text, s.Shown = fmt.Sprintf("Half of the requests from %s to %s are lost.", a.From, a.To), shell.fault(f, a)
	}
	s.run = c.apply(change)
	return s, nil
}

// planLatency returns the step that delays a link's bytes. It is used if the proxy cannot parse the system's messages.
func (c *Console) planLatency(a Action) step {
	t := chaos.Toxic{Name: "late", Type: toxic.Latency, Stream: "upstream", Attributes: fmt.Appendf(nil, `{"latency":%d}`, delayMS)}
	s := step{Result: Result{Text: fmt.Sprintf("Requests from %s to %s arrive %d ms late.", a.From, a.To, delayMS)}}
	var changes chaos.Changes
	for _, l := range c.present() {
		if l.From == a.From && l.To == a.To {
			changes = append(changes, chaos.AddToxic{Link: l.Name(), Toxic: t})
			s.Shown = s.and(c.options.Shell.latency(l.Name(), t))
		}
	}
	s.run = c.apply(changes...)
	return s
}

// apply returns a function that makes the changes at the proxy.
func (c *Console) apply(changes ...chaos.Change) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := c.proxy.Apply(ctx, changes...)
		return err
	}
}

// planHeal returns the step that ends the faults of some links, whoever added them.
func (c *Console) planHeal(ctx context.Context, a Action) (step, error) {
	if a == (Action{Do: Heal}) {
		return step{Result: Result{"All links work again.", c.options.Shell.reset()}, run: c.apply(chaos.Reset{})}, nil
	}
	f, err := c.faults(ctx)
	if err != nil {
		return step{}, err
	}
	var changes chaos.Changes
	add := func(more ...chaos.Change) {
		for _, m := range more {
			if !slices.Contains(changes, m) {
				changes = append(changes, m)
			}
		}
	}
	for _, l := range c.cluster.Links() {
		if l.From == a.From && l.To == a.To || a.Node != "" && (l.From == a.Node || l.To == a.Node) {
			add(f.ends(l)...)
		}
	}
	where := fmt.Sprintf("The link from %s to %s works", a.From, a.To)
	if a.Node != "" {
		where = "All links of " + a.Node + " work"
	}
	if len(changes) == 0 {
		return step{}, refuse(http.StatusConflict, "nothing to heal: %s", where)
	}
	return step{Result: Result{where + " again.", c.options.Shell.heal(changes)}, run: c.apply(changes...)}, nil
}

// ends returns the changes that end all faults of a link.
func (f faults) ends(l cluster.Link) []chaos.Change {
	var all []chaos.Change
	for _, name := range f.cutting(l) {
		all = append(all, chaos.Heal{Name: name})
	}
	for _, m := range f.messages[l.Name()] {
		all = append(all, chaos.RemoveFault{Name: m.Name})
	}
	for _, t := range f.links[l.Name()].Toxics {
		all = append(all, chaos.RemoveToxic{Link: l.Name(), Name: t.Name})
	}
	return all
}
