package steady

import "slices"

// removals tells the data that a check has removed from what a server removes by itself, as the reaper of a queue does.
// The load and the checks are the service "".
type removals struct {
	loadEnded int64
	counts    map[string]int      // of the requests of each service that have removed data since the load ended
	callees   map[string][]string // of a service in the whole run, because a call in an unknown protocol may be reported late
}

func newRemovals() removals {
	return removals{counts: map[string]int{}, callees: map[string][]string{}}
}

// EndLoad says that the drivers have ended. Whom they have called says nothing about the last checks.
func (t *Tracker) EndLoad(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.removals.loadEnded = now
	clear(t.removals.counts)
	delete(t.removals.callees, "")
}

func (r *removals) noteCall(from, to string, sent int64) {
	if from == "" && sent < r.loadEnded { // a driver's, which is reported late
		return
	}
	if !slices.Contains(r.callees[from], to) {
		r.callees[from] = append(r.callees[from], to)
	}
}

// byCheck counts the removals of the checks, of the service in which one runs, and of all services that their calls can reach.
func (r *removals) byCheck(inside string) (count int) {
	reached := slices.Compact([]string{"", inside})
	for i := 0; i < len(reached); i++ {
		count += r.counts[reached[i]]
		for _, callee := range r.callees[reached[i]] {
			if !slices.Contains(reached, callee) {
				reached = append(reached, callee)
			}
		}
	}
	return count
}
