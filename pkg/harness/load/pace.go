package load

import (
	"context"
	"sync"
	"time"
)

// trickleGap is the time between two operations of a load that trickles.
const trickleGap = 25 * time.Millisecond

// Pace lets operations begin sooner or later than their schedule says.
type Pace struct {
	mu       sync.Mutex    // guards all fields
	burst    chan struct{} // closed and replaced by Burst
	trickles bool
	next     time.Time     // while it trickles, no operation begins before
	rest     time.Duration // after the next acknowledged write
	mostRest time.Duration
}

// Pace returns the pace of the clients. It does not end a pause.
func (l *Load) Pace() *Pace { return &l.pace }

// Steady returns to the schedule.
func (p *Pace) Steady() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trickles, p.rest, p.mostRest = false, 0, 0
}

// Burst makes each client that waits for its turn begin an operation now.
func (p *Pace) Burst() {
	p.mu.Lock()
	defer p.mu.Unlock()
	close(p.burst)
	p.burst = make(chan struct{})
}

// Trickle lets all clients together begin at most 40 operations a second.
func (p *Pace) Trickle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trickles = true
}

// Fade makes a load that trickles rest after each acknowledged write, each time twice as long, up to a limit. A system that needs a few
// writes to recover gets them, but not enough to hide a node that is stuck.
func (p *Pace) Fade(mostRest time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.rest, p.mostRest = 2*trickleGap, mostRest
}

// await waits for the turn of a client, or a burst. It returns false if the context ends.
func (p *Pace) await(ctx context.Context, turn time.Duration) bool {
	if turn > 0 {
		p.mu.Lock()
		burst := p.burst
		p.mu.Unlock()
		select {
		case <-time.After(turn):
		case <-burst:
		case <-ctx.Done():
		}
	}
	return ctx.Err() == nil
}

// admit reports whether an operation may begin now.
func (p *Pace) admit() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	if p.trickles && now.Before(p.next) {
		return false
	}
	p.next = now.Add(trickleGap)
	return true
}

// observe takes a finished operation.
func (p *Pace) observe(op Operation) {
	if op.Outcome != OK || !op.Writes() || op.Kind == CAS && !op.Swapped || op.Kind == Delete && !op.Found {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.rest > 0 {
		p.next, p.rest = time.Now().Add(p.rest), min(2*p.rest, p.mostRest)
	}
}
