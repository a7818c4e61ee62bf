package lan

import (
	"maps"
	"slices"
	"time"

	"whitewater/internal/network"
)

// absencePoll is how often the switch asks whether a container is back.
const absencePoll = 20 * time.Millisecond

// waitingCalls has the last SYN of each connection that waits for an absent container.
type waitingCalls map[flow]frame

// SilenceAbsent makes a container answer no new call of another node while nothing runs in its network stack, because Docker removes the
// device of such a container. Open connections still end. The caller and the clients are still refused, as at a published port.
//
// When the container is back, it gets the waiting calls at once, for the reason given at [Cut].
func (l *LAN) SilenceAbsent(runs func(node string) bool) { l.runs.Store(&runs) }

// opens reports whether a frame is the first of a TCP connection.
func (f frame) opens() bool { return f.isSegment() && f.flags()&(syn|ack) == syn }

// noticeAbsence checks on the container whose absence would stop a frame. The caller does not hold mu.
func (l *LAN) noticeAbsence(from int, f frame) {
	switch {
	case l.runs.Load() == nil:
	case f.protocol() == icmp:
		l.checkOn(from)
	case f.opens():
		if to := l.Subnets().Holder(f.destination(), len(l.nodes)); to >= 0 {
			l.checkOn(to)
		}
	}
}

// checkOn notes whether the i-th node is absent, and repeats the waiting calls if it is back.
func (l *LAN) checkOn(i int) {
	runs := *l.runs.Load() // it may take locks of its own, so mu must be free
	absent := slices.Contains(l.containers, l.nodes[i]) &&
		!slices.ContainsFunc(l.nodes, func(node string) bool { return l.Stack(node) == l.nodes[i] && runs(node) })
	l.mu.Lock()
	defer l.mu.Unlock()
	switch calls, known := l.absent[i]; {
	case l.closed:
	case !absent:
		delete(l.absent, i)
		l.repeat(calls)
	case !known:
		l.absent[i] = waitingCalls{}
		go l.awaitReturn(i)
	}
}

// repeat sends calls again. Faults act on them, but count no hits, because the callers may have given up before those faults began.
func (l *LAN) repeat(calls waitingCalls) {
	if len(calls) == 0 {
		return
	}
	hits := maps.Clone(l.hits)
	for k, f := range calls {
		l.forward(k.from, f)
	}
	l.hits = hits
}

func (l *LAN) awaitReturn(i int) {
	tick := time.NewTicker(absencePoll)
	defer tick.Stop()
	for waits := true; waits; {
		<-tick.C
		l.checkOn(i)
		l.mu.Lock()
		waits = l.absent[i] != nil && !l.closed
		l.mu.Unlock()
	}
}

// withhold stops a call to an absent container, and its kernel's answer to a ping or a datagram. It reports whether it has done so.
func (l *LAN) withhold(from, to int, f frame) bool {
	if len(l.absent) == 0 || l.nodes[from] == network.Clients || l.nodes[to] == network.Clients {
		return false
	}
	if calls := l.absent[to]; calls != nil && f.opens() {
		if len(calls) < maxStreams {
			calls[flowOf(from, to, f)] = slices.Clone(f)
		}
		return true
	}
	return l.absent[from] != nil && f.protocol() == icmp
}
