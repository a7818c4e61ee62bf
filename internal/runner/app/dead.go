package app

import (
	"sync"
	"time"

	"whitewater/internal/evidence/steady"
	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

// deadConnections knows whether a caller still waits on a connection that a fault has killed without a word.
type deadConnections struct {
	earlier int   // the number of faults before this round
	awaited int64 // when the wait for the steady state ended in this round; 0: it has not

	mu      sync.Mutex
	givenUp map[int]int64 // by connection: when a request first ended without a reply in this round
}

func (d *deadConnections) note(r request.Record) {
	if r.Outcome != request.Closed && r.Outcome != request.Abandoned {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.givenUp == nil {
		d.givenUp = map[int]int64{}
	}
	if d.givenUp[r.Connection] == 0 {
		d.givenUp[r.Connection] = record.Monotonic()
	}
}

func (d *deadConnections) beginRound(on Setting) {
	d.earlier = len(on.Stage.Ledger.Faults())
	d.awaited = 0
	d.mu.Lock()
	defer d.mu.Unlock()
	clear(d.givenUp)
}

// endWait says that the wait for the steady state is over. A caller that gives up from now on does so late.
func (d *deadConnections) endWait() { d.awaited = record.Monotonic() }

// unnoticed describes such a fault of this round; "" if there is none.
func (d *deadConnections) unnoticed(on Setting) string {
	for _, n := range d.notices(on) {
		if n.When == 0 {
			return n.Fault
		}
	}
	return ""
}

// lateNotice returns the last one that came after the wait for the steady state; its zero value if none did.
func (d *deadConnections) lateNotice(on Setting) (last steady.Notice) {
	for _, n := range d.notices(on) {
		if d.awaited != 0 && n.When > max(d.awaited, last.When) {
			last = n
		}
	}
	return last
}

// wasCatchingUp reports whether a moment is before the end of the time for recovery that a late notice has begun anew.
func (d *deadConnections) wasCatchingUp(on Setting, when time.Time) bool {
	notice := d.lateNotice(on)
	moment := record.Monotonic() - int64(time.Since(when))
	return notice.When != 0 && moment < notice.When+int64(on.recovery())
}

// notices has one for each such fault of this round, or none if the user has said how long a caller may need.
func (d *deadConnections) notices(on Setting) (all []steady.Notice) {
	sys := on.Stage.System
	if on.Plan.Demands(sys, on.Plan.Expect.Recovery) || sys.LongestTimeout > 0 {
		return nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range on.Stage.Ledger.Faults()[d.earlier:] {
		hit := f.Request
		if hit != nil && hit.Then.Is(request.LeaveDead, request.Forget) && f.HadEffect() {
			all = append(all, steady.Notice{Fault: hit.Aim.String(), When: d.givenUp[hit.Connection]})
		}
	}
	return all
}
