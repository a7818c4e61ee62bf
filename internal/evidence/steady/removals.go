package steady

// removals tells the data that one try of a check has removed from what a server removes by itself, as the reaper of a queue does.
type removals struct {
	began int64
	count int // the requests of the check and of servers that have removed data

	readsStore bool // the check has read from a service that calls no other
	doesMore   bool // it has made any other request, which may have reached a server, also through a broker
}

// BeginTry says that a try of a last check begins.
func (t *Tracker) BeginTry(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.removals = removals{began: now}
}

func (t *Tracker) noteRequestOfCheck(r Request) {
	isOfDriver := r.Ended-int64(r.Took) < t.removals.began // it is reported late
	callee := t.nodes[r.To]
	switch {
	case isOfDriver:
	case r.Writes, r.Removes, r.Opaque, callee == nil, callee.firstRequest != 0:
		t.removals.doesMore = true
	default:
		t.removals.readsStore = true
	}
}

// ofCheck returns the removals that the try may have caused. If none of its requests was seen, that is all of them.
func (r removals) ofCheck() int {
	if r.readsStore && !r.doesMore {
		return 0
	}
	return r.count
}
