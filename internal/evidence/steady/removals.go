package steady

import "slices"

// removals tells the data that one try of a check has removed from what a server removes by itself, as the reaper of a queue does.
type removals struct {
	began int64
	count int // the requests of the check and of servers that have removed data

	read     []string // the nodes from which the check has read
	doesMore bool     // it has made another request, which may have reached a server through a broker
}

// BeginTry says that a try of a last check begins.
func (t *Tracker) BeginTry(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.removals = removals{began: now}
}

func (s *removals) noteRequestOfCheck(r Request) {
	isOfDriver := r.Ended-int64(r.Took) < s.began // it is reported late
	switch {
	case isOfDriver:
	case r.Writes, r.Removes, r.Opaque:
		s.doesMore = true
	case !slices.Contains(s.read, r.To):
		s.read = append(s.read, r.To)
	}
}

// removedByCheck returns the removals that the try may have caused: all, unless it was seen to do nothing but read from nodes that call no
// other. The requests alone cannot show that, because they lack datagrams and some calls without a reply.
func (t *Tracker) removedByCheck(called []string) int {
	mayAct := func(name string) bool {
		n := t.nodes[name]
		return n == nil || n.firstRequest != 0 || !slices.Contains(t.removals.read, name)
	}
	if len(called) == 0 || t.removals.doesMore || slices.ContainsFunc(called, mayAct) {
		return t.removals.count
	}
	return 0
}
