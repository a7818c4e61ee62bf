package console

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
)

// packetFaults are the faults between machines. There is no proxy to ask, and only the console can start one.
type packetFaults struct {
	mu     sync.Mutex // guards active
	active []packetFault
}

type packetFault struct {
	entry *stage.Entry
	links []cluster.Link
	words string // what it does to a link; "": it cuts it
}

// on returns what the faults do to a link.
func (p *packetFaults) on(l cluster.Link) (cut bool, others []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range p.active {
		switch {
		case !slices.Contains(f.links, l):
		case f.words == "":
			cut = true
		case l.Port == "": // this link stands for all ports
			others = append(others, f.words)
		}
	}
	return cut, others
}

// update adds faults, and drops those that have ended. The caller holds Console.acting.
func (p *packetFaults) update(begun ...packetFault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.active = slices.DeleteFunc(append(p.active, begun...), func(f packetFault) bool { return f.entry.To != 0 })
}

// planPackets is planLinks for machines.
func (c *Console) planPackets(a Action) (task, error) {
	f, name, text := c.linkFault(a)
	if _, err := c.stage.Ledger.Active(name); err == nil {
		return task{}, refuse(http.StatusConflict, "cannot %s: this fault is active already", a.Do)
	}
	words := map[string]string{Delay: fmt.Sprintf("packets arrive %d ms late", delayMS), Drop: "half of the packets are lost"}[a.Do]
	return task{Result: Result{text, c.options.Shell.packets(a)}, run: func(ctx context.Context) error {
		if err := c.do(f, name)(ctx); err != nil {
			return err
		}
		entry, err := c.stage.Ledger.Active(name)
		if err == nil {
			c.packets.update(packetFault{entry, entry.Affected, words})
		}
		return err
	}}, nil
}

// planHealPackets is planHeal for machines.
func (c *Console) planHealPackets(a Action) (task, error) {
	everywhere := a == Action{Do: Heal}
	over := func(e *stage.Entry) bool { return everywhere || slices.ContainsFunc(e.Affected, a.names) }
	if !everywhere && !slices.ContainsFunc(c.stage.Ledger.EndedBy(stage.ByHeal), over) {
		return task{}, refuse(http.StatusConflict, "nothing to heal: %s", a.healed())
	}
	return task{Result: Result{a.healed() + " again.", c.options.Shell.packets(a)}, run: func(ctx context.Context) error {
		defer c.packets.update()
		return c.heal(nil, over)(ctx)
	}}, nil
}

// packets returns what repeats an action on the links of machines.
func (s Shell) packets(a Action) Shown {
	if a.Node != "" {
		return s.node(a)
	}
	return s.action(a)
}
