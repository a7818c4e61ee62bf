package lan

import (
	"errors"
	"fmt"
	"maps"
	"slices"
)

// Reboot gives a node a new network namespace with the same addresses. Nothing is left of its connections, routes and settings, and no
// packet that it has sent arrives later. So other nodes keep their half of a connection until they send on it. Faults stay.
//
// A network stack that nodes share stays as it is, unless the power of all of them is off.
//
// Two calls for one node must not overlap.
func (l *LAN) Reboot(node string) error {
	i := slices.Index(l.nodes, node)
	if i < 0 {
		return fmt.Errorf("reboot %q: the network has no such node", node)
	}
	l.mu.Lock()
	l.boots++
	old, boot, subnets, shared := l.ports[i], l.boots, l.subnets, l.isUsedByOthers(node)
	l.mu.Unlock()
	if shared {
		return nil
	}
	p, err := plug(subnets, i, boot)
	if err != nil {
		return fmt.Errorf("connect %s to the network again: %w", node, err)
	}
	old.stopReading()
	l.mu.Lock()
	l.ports[i], l.lost = p, l.lost+old.drops()
	l.orphan(i)
	if l.forgetPacketsFrom(i); l.watcher != nil {
		l.watcher.Rebooted(node)
	}
	l.mu.Unlock()
	p.startReading(func(f frame) { l.receive(i, f) })
	l.retired.Go(func() { // closing waits for the kernel several times
		err := old.close()
		l.mu.Lock()
		defer l.mu.Unlock()
		l.failed = errors.Join(l.failed, err)
	})
	return l.routeContainer(p, subnets, i)
}

// isUsedByOthers reports whether another node that has power uses the same network stack. The caller holds mu.
func (l *LAN) isUsedByOthers(node string) bool {
	return slices.ContainsFunc(l.nodes, func(other string) bool { return other != node && l.Stack(other) == l.Stack(node) && !l.off[other] })
}

// forgetPacketsFrom drops the packets of the i-th node that the switch has delayed or kept.
func (l *LAN) forgetPacketsFrom(i int) {
	maps.DeleteFunc(l.grips, func(k flow, _ grip) bool { return k.from == i || k.to == i })
	maps.DeleteFunc(l.splices, func(k flow, _ *splice) bool { return k.from == i || k.to == i })
	for _, calls := range l.absent {
		maps.DeleteFunc(calls, func(k flow, _ frame) bool { return k.from == i })
	}
	for _, n := range l.lanes {
		if n.from != i {
			continue
		}
		n.queue, n.queued = nil, 0
		for _, r := range n.rules {
			clear(r.cut)
		}
	}
}
