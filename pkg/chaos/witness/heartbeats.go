package witness

import (
	"fmt"
	"time"

	"whitewater/pkg/chaos/link"
)

const (
	// maxHeartbeats is how many heartbeats a connection may carry in any second.
	maxHeartbeats = 10
	second        = time.Second
	// allowance is how long a frame can wait unread before the proxy reports a link.Stall. So the measured time between two frames can be
	// too short by this much.
	allowance = 50 * time.Millisecond
)

// pace is a ring of the last eleven heartbeats of a connection.
type pace struct {
	last  []sighting // nil before the first heartbeat
	next  int
	count int
	stall time.Time // when the last stall ended
}

// restart forgets the heartbeats.
func (p *pace) restart() { p.count, p.next = 0, 0 }

// stalled notes the end of a time in which the connection was not read.
func (p *pace) stalled(until time.Time) {
	if until.After(p.stall) {
		p.stall = until
	}
}

// checkPace checks that no connection carries more than ten heartbeats in any second. Delayed heartbeats arrive close together, so it skips
// seconds in which the proxy did not read or was suspended for more than 50 ms. The proxy does not detect shorter delays, so checkPace
// reports a violation only if eleven heartbeats come within 950 ms.
func (c *connection) checkPace(f *link.ObservedFrame, cl *cluster) {
	p := &c.pace
	c.link.heartbeats.Add(1)
	if p.last == nil {
		p.last = make([]sighting, maxHeartbeats+1)
	}
	p.last[p.next].take(c, f)
	p.next = (p.next + 1) % len(p.last)
	p.count = min(p.count+1, len(p.last))
	if begin := f.At.Add(-second); p.stall.After(begin) || c.w.pulse.missed(begin, f.At) {
		c.link.excluded.Add(1)
		return
	}
	c.link.judged.Add(1)
	c.link.noteMost(p.within(f.At.Add(-second)))
	oldest := &p.last[p.next]
	if p.count <= maxHeartbeats || f.At.Sub(oldest.at) >= second-allowance {
		return
	}
	newest := c.see(f).field(f, "Entries")
	c.w.findings.add(Finding{
		Rule: RuleHeartbeats, Cluster: cl.id, Node: c.info.Source,
		Summary: fmt.Sprintf("%d heartbeats in %.0f ms on %s, at most %d a second", p.count, f.At.Sub(oldest.at).Seconds()*1e3, c.info.Link, maxHeartbeats),
		Message: newest.shown(), Earlier: oldest.shown(), Times: p.times(),
	})
}

// within counts the heartbeats received after `begin`.
func (p *pace) within(begin time.Time) int {
	n := 0
	for i := range p.count {
		if p.last[i].at.After(begin) {
			n++
		}
	}
	return n
}

// times returns when the heartbeats were received. The ring must be full.
func (p *pace) times() []int64 {
	var all []int64
	for i := range p.last {
		all = append(all, monotonic(p.last[(p.next+i)%len(p.last)].at))
	}
	return all
}
