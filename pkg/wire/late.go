package wire

import (
	"sync"
	"time"
)

// maxLate limits the abandoned calls that one connection remembers. A peer may never answer them.
const maxLate = 256

// lateCalls remembers when the abandoned calls of one connection began, to time the responses that arrive after all.
type lateCalls struct {
	mu    sync.Mutex // guards calls
	calls map[uint64]lateCall
}

type lateCall struct {
	method  string
	started time.Time
}

// add remembers a call by its request id. If too many are unanswered, it first forgets them all.
func (l *lateCalls) add(id uint64, call *Call) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.calls == nil || len(l.calls) >= maxLate {
		l.calls = map[uint64]lateCall{}
	}
	l.calls[id] = lateCall{method: call.method, started: call.started}
}

// take returns and forgets the call with a request id. It returns false if that call is not remembered.
func (l *lateCalls) take(id uint64) (lateCall, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	call, found := l.calls[id]
	delete(l.calls, id)
	return call, found
}
