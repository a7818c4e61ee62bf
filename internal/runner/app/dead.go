package app

import (
	"sync"
	"time"

	"whitewater/internal/network/request"
)

// deadConnections knows whether a caller still waits on a connection that a fault has killed without a word.
type deadConnections struct {
	earlier int       // the number of faults before this round
	awaited time.Time // when the wait for the steady state ended in this round; zero: it has not

	mu      sync.Mutex
	givenUp map[int]time.Time // by connection: when a request first ended without a reply in this round
}

func (d *deadConnections) note(r request.Record) {
	if r.Outcome != request.Closed && r.Outcome != request.Abandoned {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.givenUp == nil {
		d.givenUp = map[int]time.Time{}
	}
	if d.givenUp[r.Connection].IsZero() {
		d.givenUp[r.Connection] = time.Now()
	}
}

func (d *deadConnections) beginRound(on Setting) {
	d.earlier = len(on.Stage.Ledger.Faults())
	d.awaited = time.Time{}
	d.mu.Lock()
	defer d.mu.Unlock()
	clear(d.givenUp)
}

// endWait says that the wait for the steady state is over. A caller that gives up from now on does so late.
func (d *deadConnections) endWait() { d.awaited = time.Now() }

// unnoticed describes such a fault of this round; "" if there is none, or if the user has said how long a caller may need.
func (d *deadConnections) unnoticed(on Setting) string {
	fault, _ := d.survey(on)
	return fault
}

// wasCatchingUp reports whether a caller that has given up late still had the time for recovery at some moment. That time begins anew for it.
func (d *deadConnections) wasCatchingUp(on Setting, when time.Time) bool {
	_, lateNotice := d.survey(on)
	return when.Before(lateNotice.Add(on.recovery()))
}

// survey returns the first such fault that is unnoticed, and the latest moment at which one was noticed late.
func (d *deadConnections) survey(on Setting) (unnoticed string, lateNotice time.Time) {
	sys := on.Stage.System
	if on.Plan.Demands(sys, on.Plan.Expect.Recovery) || sys.LongestTimeout > 0 {
		return "", lateNotice
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range on.Stage.Ledger.Faults()[d.earlier:] {
		hit := f.Request
		if hit == nil || !hit.Then.Is(request.LeaveDead, request.Forget) || !f.HadEffect() {
			continue
		}
		noticed := d.givenUp[hit.Connection]
		if noticed.IsZero() && unnoticed == "" {
			unnoticed = hit.Aim.String()
		}
		isLate := !d.awaited.IsZero() && noticed.After(d.awaited)
		if isLate && noticed.After(lateNotice) {
			lateNotice = noticed
		}
	}
	return unnoticed, lateNotice
}
