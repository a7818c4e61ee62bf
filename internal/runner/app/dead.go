package app

import (
	"slices"
	"sync"

	"whitewater/internal/network/request"
)

// deadConnections knows whether a caller still waits on a connection that a fault has killed without a word.
type deadConnections struct {
	earlier int // the number of faults before this round

	mu      sync.Mutex
	givenUp []int // the latest connections on which a request has ended without a reply
}

func (d *deadConnections) note(r request.Record) {
	const most = 4096
	if r.Outcome != request.Closed && r.Outcome != request.Abandoned {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.givenUp = append(d.givenUp[max(0, len(d.givenUp)+1-most):], r.Connection)
}

func (d *deadConnections) beginRound(on Setting) { d.earlier = len(on.Stage.Ledger.Faults()) }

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
		if hit != nil && hit.Then.Is(request.LeaveDead, request.Forget) && f.HadEffect() && !slices.Contains(d.givenUp, hit.Connection) {
			return hit.Aim.String()
		}
	}
	return ""
}
