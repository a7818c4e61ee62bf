package link

import (
	"errors"
	"sync"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/trigger"
)

// errTooManyCalls ends a connection with more than MaxPending requests without a response.
var errTooManyCalls = errors.New("too many requests without a response")

// calls translates the ids of the requests of one connection. The upstream gets new ids, so that a copy of a request can have an id
// of its own. An entry is removed when its response arrives.
type calls struct {
	limit int

	mu   sync.Mutex // guards last, open
	last uint32
	open map[uint32]call
}

// call is what the proxy remembers about a request until the response arrives.
type call struct {
	clientID       uint32 // the id that the client gave it
	method         string
	ordinals       []fault.Ordinal    // for the faults that may act on its response
	note           any                // what the observer returned for the request
	isCopy         bool               // made by a Duplicate: the response is discarded
	requestMatched []*trigger.Trigger // triggers whose condition on the request matched; needed to match the response
}

func newCalls(limit int) *calls { return &calls{limit: limit, open: make(map[uint32]call)} }

// add adds a call and returns its id for the upstream, which is never 0.
func (t *calls) add(c call) (uint32, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.open) >= t.limit {
		return 0, errTooManyCalls
	}
	for {
		t.last++
		if _, taken := t.open[t.last]; t.last != 0 && !taken {
			t.open[t.last] = c
			return t.last, nil
		}
	}
}

// end removes a call.
func (t *calls) end(id uint32) (call, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	c, ok := t.open[id]
	delete(t.open, id)
	return c, ok
}

// note returns what the observer returned for a request.
func (t *calls) note(id uint32) any {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.open[id].note
}

// errorResponses queues the responses to requests that an Error fault dropped. The upstream pump adds them, and the downstream pump sends
// them to the client.
type errorResponses struct {
	mu     sync.Mutex // guards frames, bytes
	frames [][]byte
	bytes  int
}

func (e *errorResponses) put(frame []byte) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.frames = append(e.frames, frame)
	e.bytes += len(frame)
}

func (e *errorResponses) take() [][]byte {
	e.mu.Lock()
	defer e.mu.Unlock()
	all := e.frames
	e.frames, e.bytes = nil, 0
	return all
}

func (e *errorResponses) held() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.bytes
}
