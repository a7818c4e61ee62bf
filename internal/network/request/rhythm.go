package request

import "time"

// SpinRate is how many equal requests in a second are the pattern [Spins].
const SpinRate = 200

// rhythm follows the times at which a node sends the requests of one name.
type rhythm struct {
	last          Record
	gap, interval int64 // the last gap, and the last that was like the one before it
	count, even   int
	since         int64 // the end of the last long silence
	vain          int   // equal requests in a row that have failed or found nothing
	vainSince     int64
}

// add reports whether the request is the one that reaches SpinRate.
func (h *rhythm) add(r Record) bool {
	if r.Outcome == OK && r.Status != Empty || r.Content.sum != h.last.Content.sum || time.Duration(r.Sent-h.vainSince) > time.Second {
		h.vain, h.vainSince = 0, r.Sent
	}
	if gap := r.Sent - h.last.Sent; gap > 0 {
		if 5*max(gap-h.gap, h.gap-gap) < gap {
			h.even, h.interval = h.even+1, gap
		} else if gap > max(int64(time.Second), 3*h.interval) {
			h.since = r.Sent
		}
		h.last, h.gap, h.count = r, gap, h.count+1
	}
	h.vain++
	return h.vain == SpinRate
}

// hasStopped reports whether a request came at 8 or more even intervals, and is then missing for 8 more and for longer than the patience.
// It ignores a burst, such as the statements of a migration.
func (h *rhythm) hasStopped(until int64) bool {
	const fewest, shortest = 8, int64(10 * time.Millisecond)
	return h.even >= fewest && 2*h.even > h.count && h.interval >= shortest && h.last.Phase != Starting && h.last.Name != Connect &&
		until-h.last.Sent > max(patience, fewest*h.interval)
}
