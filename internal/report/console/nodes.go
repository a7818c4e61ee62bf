package console

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// aimed returns the faults that need no value but a node, aimed at this one.
func aimed(node string) []stage.Fault {
	var all []stage.Fault
	for _, f := range fault.All() {
		if a, ok := f.(interface{ Aim(...string) }); ok {
			a.Aim(node)
			all = append(all, f)
		}
	}
	return all
}

// NodeFaults returns the faults that an [Action] can start on a node. State.Actions says which of them a cluster allows.
func NodeFaults() []Offer {
	var all []Offer
	for _, f := range aimed("n1") {
		all = append(all, Offer{Name: f.Key(), Text: f.Does()})
	}
	return all
}

// faultsOf returns those of NodeFaults that a cluster allows.
func faultsOf(s *system.System, c *cluster.Cluster) []Offer {
	first := c.Nodes()[0]
	_, noDisks := c.DiskHits([]string{first})
	var all []Offer
	for _, f := range aimed(first) {
		var wanted cluster.Options
		if p, ok := f.(stage.Preparing); ok {
			p.Prepare(&wanted)
		}
		// A scenario cannot judge a node that loses its data with its process. The console judges nothing, so it may end such a node.
		needs := slices.DeleteFunc(f.Needs(), func(a system.Ability) bool { return a == system.Disk && !wanted.Disks })
		if s.Has(needs...) && !wanted.Clocks && (!wanted.Disks || noDisks == nil) {
			all = append(all, Offer{Name: f.Key(), Text: f.Does()})
		}
	}
	return all
}

// do returns the function that carries out an action of a scenario. A fault gets the given name.
func (c *Console) do(a stage.Action, name string) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := a.Do(ctx, c.stage, stage.Step{Name: name, Within: actionTime})
		return err
	}
}

// planNode returns the task that starts a fault on a node, or brings the node back.
func (c *Console) planNode(a Action) (task, error) {
	t, node := task{Result: Result{Shown: c.options.Shell.node(a)}}, c.stage.Endpoint(a.Node)
	var action stage.Action
	possible := true
	switch {
	case a.Do == Restart && !stage.IsPresent(node) && c.stage.AddsBeforeStart():
		return t, refuse(http.StatusConflict, "cannot restart %s: it is no member; add it", a.Node)
	case a.Do == Restart && !stage.IsPresent(node):
		t.Text, action = a.Node+" was started. It waits until it is added to the members.", &step.Start{Targeted: stage.On(a.Node)}
	case a.Do == Restart:
		t.Text, action = a.Node+" was started again.", &step.Restart{Targeted: stage.On(a.Node)}
	case a.Do == Resume:
		t.Text, action, possible = a.Node+" continues.", &step.Resume{Targeted: stage.On(a.Node)}, stage.IsPaused(node)
	default:
		all := aimed(a.Node)
		f := all[slices.IndexFunc(all, func(f stage.Fault) bool { return f.Key() == a.Do })]
		t.Text, action, possible = sentence(f.Words().Began, c.history.title(a.Node)), f, f.Possible(c.stage, node)
	}
	if !possible {
		return t, refuse(http.StatusConflict, "cannot %s %s: it is %s", a.Do, a.Node, node.State)
	}
	t.run = c.do(action, a.Do+"-"+a.Node)
	return t, nil
}

// sentence returns the words of a fault as a sentence about a node.
func sentence(words, node string) string {
	return strings.TrimSuffix(strings.ReplaceAll(strings.ToUpper(words[:1])+words[1:], "%", node), ",") + "."
}
