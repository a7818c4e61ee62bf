package lan

import (
	"errors"
	"fmt"
	"slices"
)

// Reboot gives a node a new network namespace with the same addresses. Nothing is left of its connections, routes and settings, and no
// packet that it has sent arrives later. So other nodes keep their half of a connection until they send on it. Faults stay.
//
// Two calls for one node must not overlap.
func (l *LAN) Reboot(node string) error {
	i := slices.Index(l.nodes, node)
	if i < 0 {
		return fmt.Errorf("reboot %q: the network has no such node", node)
	}
	l.mu.Lock()
	l.boots++
	old, boot := l.ports[i], l.boots
	l.mu.Unlock()
	p, err := plug(l.subnets, i, boot)
	if err != nil {
		return fmt.Errorf("connect %s to the network again: %w", node, err)
	}
	old.stopReading()
	l.mu.Lock()
	l.ports[i], l.lost = p, l.lost+old.drops()
	l.forgetPacketsFrom(i)
	l.mu.Unlock()
	p.startReading(func(f frame) { l.receive(i, f) })
	l.retired.Go(func() { // closing waits for the kernel several times
		err := old.close()
		l.mu.Lock()
		defer l.mu.Unlock()
		l.failed = errors.Join(l.failed, err)
	})
	return nil
}

// forgetPacketsFrom drops the packets of the i-th node that faults have delayed, or have kept for their end.
func (l *LAN) forgetPacketsFrom(i int) {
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
