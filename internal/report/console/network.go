package console

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	message "whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/toxic"
)

const (
	delayMS   = 200 // the action Delay adds this; longer than a heartbeat interval, shorter than most election timeouts
	dropShare = 0.5 // share of requests that the action Drop drops
)

// linkFault is a fault that consists of changes at the proxy.
type linkFault interface {
	stage.Action
	stage.Reaction
}

// planLinks returns the task that starts a fault between nodes.
func (c *Console) planLinks(ctx context.Context, a Action) (task, error) {
	if c.proxy == nil {
		return c.planPackets(a)
	}
	f, name, text := c.linkFault(a)
	changes, err := f.Changes(ctx, c.stage, stage.Step{}, name, 0)
	if err != nil {
		return task{}, refuse(http.StatusConflict, "cannot %s: %v", a.Do, err)
	}
	return task{Result: Result{text, c.options.Shell.changes(changes)}, run: c.do(f, name)}, nil
}

// linkFault returns the fault that an action stands for, its name at the proxy, and what it does.
func (c *Console) linkFault(a Action) (f linkFault, name, text string) {
	if a.Do == Isolate {
		others := c.stage.Nodes(func(e cluster.Endpoint) bool { return e.ID != a.Node && stage.HasRun(e) })
		groups := []selector.Selector{selector.Of(a.Node), selector.Of(others...)}
		return &fault.Partition{Groups: groups}, a.Node + "-alone", c.history.title(a.Node) + " was isolated."
	}
	ends := fault.Ends{From: selector.Of(a.From), To: selector.Of(a.To)}
	name, link := a.From+"-to-"+a.To, "from "+a.From+" to "+a.To
	late := fmt.Sprintf("Requests %s arrive %d ms late.", link, delayMS)
	switch {
	case a.Do == Cut:
		return &fault.Partition{Groups: []selector.Selector{ends.From, ends.To}, OneWay: chaos.OneWayPackets}, name, "The link " + link + " was cut."
	case a.Do == Drop && c.proxy == nil:
		loss := &fault.Toxic{Type: toxic.PacketLoss, Ends: ends, Stream: "upstream", Attributes: map[string]float64{"loss_rate": dropShare}}
		return loss, "lossy-" + name, "Requests " + link + " lose half of their packets."
	case a.Do == Drop:
		return &fault.Message{Type: message.Drop, Ends: ends, Probability: new(dropShare)}, "lossy-" + name, "Half of the requests " + link + " are lost."
	case c.system.Has(system.Messages):
		return &fault.Message{Type: message.Delay, Ends: ends, Delay: yamlfile.Duration(delayMS * time.Millisecond)}, "late-" + name, late
	case c.proxy == nil:
		name = "late-" + name
	default:
		name = "late" // at the proxy, each link has its own names
	}
	return &fault.Toxic{Type: toxic.Latency, Ends: ends, Stream: "upstream", Attributes: map[string]float64{"latency": float64(delayMS)}}, name, late
}

// heal returns the function that makes changes at the proxy, and ends those of the console's own faults that "over" selects.
func (c *Console) heal(changes chaos.Changes, over func(*stage.Entry) bool) func(context.Context) error {
	return func(ctx context.Context) error {
		if len(changes) > 0 {
			if err := c.stage.Net.Change(ctx, changes...); err != nil {
				return err
			}
		}
		return c.stage.Heal(ctx, slices.DeleteFunc(c.stage.Ledger.EndedBy(stage.ByHeal), func(e *stage.Entry) bool { return !over(e) })...)
	}
}

// planHeal returns the task that ends the faults of some links, whoever added them.
func (c *Console) planHeal(ctx context.Context, a Action) (task, error) {
	if c.proxy == nil {
		return c.planHealPackets(a)
	}
	if a == (Action{Do: Heal}) {
		return task{Result: Result{"All links work again.", c.options.Shell.reset()}, run: c.heal(chaos.Changes{chaos.Reset{}}, func(*stage.Entry) bool { return true })}, nil
	}
	f, err := c.faults(ctx)
	if err != nil {
		return task{}, err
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
		if a.names(l) {
			add(f.ends(l)...)
		}
	}
	where := a.healed()
	over := func(e *stage.Entry) bool {
		return slices.Contains(e.Nodes, a.Node) || slices.ContainsFunc(e.Undo, func(u chaos.Change) bool { return slices.Contains(changes, u) })
	}
	if len(changes) == 0 && !slices.ContainsFunc(c.stage.Ledger.EndedBy(stage.ByHeal), over) {
		return task{}, refuse(http.StatusConflict, "nothing to heal: %s", where)
	}
	return task{Result: Result{where + " again.", c.options.Shell.changes(changes)}, run: c.heal(changes, over)}, nil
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

// names reports whether an action is about a link.
func (a Action) names(l cluster.Link) bool {
	return l.From == a.From && l.To == a.To || a.Node != "" && (l.From == a.Node || l.To == a.Node)
}

// healed says that the links of an action work.
func (a Action) healed() string {
	switch {
	case a.Node != "":
		return "All links of " + a.Node + " work"
	case a.From != "":
		return fmt.Sprintf("The link from %s to %s works", a.From, a.To)
	}
	return "All links work"
}
