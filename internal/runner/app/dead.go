package app

import (
	"sync"

	"whitewater/internal/network/request"
)

// deadConnections knows whether a caller still waits on a connection that a fault has killed without a word.
type deadConnections struct {
	earlier int // the number of faults before this round

	mu      sync.Mutex
	givenUp map[int]bool // the connections on which a request has ended without a reply in this round
}

func (d *deadConnections) note(r request.Record) {
	if r.Outcome != request.Closed && r.Outcome != request.Abandoned {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.givenUp == nil {
		d.givenUp = map[int]bool{}
	}
	d.givenUp[r.Connection] = true
}

func (d *deadConnections) beginRound(on Setting) {
	d.earlier = len(on.Stage.Ledger.Faults())
	d.mu.Lock()
	defer d.mu.Unlock()
	clear(d.givenUp)
}

// unnoticed describes such a fault of this round; "" if there is none, or if the user has said how long a caller may need.
func (d *deadConnections) unnoticed(on Setting) string {
	sys := on.Stage.System
	if on.Plan.Demands(sys, on.Plan.Expect.Recovery) || sys.LongestTimeout > 0 {
		return ""
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range on.Stage.Ledger.Faults()[d.earlier:] {
		hit := f.Request
		if hit != nil && hit.Then.Is(request.LeaveDead, request.Forget) && f.HadEffect() && !d.givenUp[hit.Connection] {
			return hit.Aim.String()
		}
	}
	return ""
}
