package fault

import (
	"slices"
	"sync"
	"time"

	"whitewater/pkg/chaos/match"
	"whitewater/pkg/wire"
)

// Active is a Fault that acts on one link.
type Active struct {
	Fault
	Site
	Held held // the messages that a Hold fault keeps

	filter match.Filter // selects messages
	value  []byte       // the value that a Corrupt fault writes, as MessagePack; nil: flip a bit

	mu        sync.Mutex // guards the fields below
	numbers   map[string]uint64
	ordered   uint64 // the last Ordinal.Order
	matched   uint64
	applied   uint64
	nthPassed bool // the n-th message has come
}

// Site identifies an active fault, to derive its random decisions and to look them up in a replay.
type Site struct {
	Seed       uint64
	Link       string
	Generation uint64 // 1 for the link's first fault with this name, 2 for the second, and so on; 0 if nothing is recorded or replayed
}

// New returns f as an Active fault of one link, or an error if f is invalid.
func New(f Fault, at Site) (*Active, error) {
	f = f.WithDefaults()
	if err := f.Validate(); err != nil {
		return nil, err
	}
	a := &Active{Fault: f, Site: at, numbers: make(map[string]uint64)}
	var err error
	if a.filter, err = match.NewFilter(f.Kind, f.Method, f.Match); err != nil {
		return nil, err
	}
	if f.Value != nil {
		a.value, err = wire.AppendJSON(nil, f.Value)
	}
	return a, err
}

// Ordinal is a message's number for one fault. Random decisions use N, and Nth uses Order.
//
// N counts the requests with the same method on the link, from 1, since the fault was added. A fault on requests counts only those that it
// selects. A response has the N of its request, or 0 if the request arrived before the fault was added.
//
// Order counts the messages that the fault selects, over all methods. A response has the Order of its request, or 0 if the request arrived
// before the fault was added. There is one exception: a fault that selects responses by their body counts the matching responses as they
// arrive, so their Order is never 0.
type Ordinal struct {
	Fault    *Active
	N, Order uint64
}

// AssignOrdinals numbers a request for each fault that selects it or may select its response. It appends each Ordinal to the slice
// "request" or "response", depending on which kind of message the fault acts on.
func AssignOrdinals(faults []*Active, method string, body []byte, request, response []Ordinal) (_, _ []Ordinal) {
	for _, f := range faults {
		switch {
		case !f.filter.HasMethod(method):
		case f.filter.Kind != wire.Request:
			response = append(response, f.count(method))
		case f.filter.HasBody(body):
			request = append(request, f.count(method))
		}
	}
	return request, response
}

// OrdinalOf returns the ordinal of a message for f, and whether f selects the message. ordinals comes from AssignOrdinals: pass its first
// result for a request, and its second result for the response.
func (f *Active) OrdinalOf(kind wire.Kind, method string, body []byte, ordinals []Ordinal) (Ordinal, bool) {
	if f.filter.Kind != kind || !f.filter.HasMethod(method) {
		return Ordinal{}, false
	}
	i := slices.IndexFunc(ordinals, func(t Ordinal) bool { return t.Fault == f })
	if kind == wire.Request {
		if i < 0 {
			return Ordinal{}, false
		}
		return ordinals[i], true
	}
	t := Ordinal{Fault: f}
	if i >= 0 {
		t = ordinals[i]
	}
	if f.filter.Body != nil {
		if !f.filter.HasBody(body) {
			return Ordinal{}, false
		}
		t.Order = f.countResponse()
	}
	return t, true
}

// maxMethods bounds the memory that a client can fill by inventing method names.
const maxMethods = 1024

func (f *Active) count(method string) Ordinal {
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, known := f.numbers[method]; !known && len(f.numbers) >= maxMethods {
		method = "" // all further methods share one counter
	}
	f.numbers[method]++
	t := Ordinal{Fault: f, N: f.numbers[method]}
	if f.filter.Kind == wire.Request || f.filter.Body == nil {
		f.ordered++
		t.Order = f.ordered
	}
	return t
}

func (f *Active) countResponse() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.ordered++
	return f.ordered
}

// Shown returns f with its state, for a response of the API.
func (f *Active) Shown() Fault {
	f.mu.Lock()
	defer f.mu.Unlock()
	shown := f.Fault
	shown.State = State{
		Matched: f.matched, Applied: f.applied, Struck: f.applied, Holding: f.Held.count(),
		Exhausted: f.nthPassed || f.Count > 0 && f.applied >= f.Count,
	}
	return shown
}

// WindowTime returns WindowMS as a duration.
func (f *Fault) WindowTime() time.Duration {
	return time.Duration(f.WindowMS * float64(time.Millisecond))
}
