package fault

import (
	"cmp"
	"encoding/json"

	"whitewater/pkg/chaos/match"
)

// The types of message faults.
const (
	Drop      = "drop"      // lost; the caller gets no error and times out
	Delay     = "delay"     // later messages may overtake a delayed one
	Error     = "error"     // lost, and the caller gets an error response at once
	Duplicate = "duplicate" // copies of a request follow it; their responses are discarded
	Reorder   = "reorder"   // a connection's messages are collected and sent in another order
	Hold      = "hold"      // messages wait until they are released
	Corrupt   = "corrupt"   // a field of the body gets another value
)

// Types returns the types of message faults.
func Types() []string { return []string{Drop, Delay, Error, Duplicate, Reorder, Hold, Corrupt} }

// Fault is a fault of whole messages on msgpack-rpc links, as the control API describes it.
//
// Kind, Method and Match select messages. Nth, Probability and Count limit which of the selected messages are affected.
// The faults of a link act in the order in which they were added: delays add up. After a Drop or Error, later faults do not act.
type Fault struct {
	Name        string   `json:"name"`            // "": <type>_<kind>
	Type        string   `json:"type"`            // Drop, Delay, …
	Kind        string   `json:"kind"`            // match.Request (default) or match.Response
	Method      string   `json:"method"`          // "": any; the method of a response is that of its request
	Match       string   `json:"match,omitempty"` // an expression over the fields of the body, see package match
	Probability *float64 `json:"probability"`     // share of the selected messages to affect, 0 to 1; nil: 1
	Nth         uint64   `json:"nth,omitempty"`   // affects only the n-th selected message of each link, from 1; 0: any
	Count       uint64   `json:"count,omitempty"` // affects at most this many messages of each link; 0: no limit

	// For Delay. For Duplicate: the time between the request and a copy.
	DelayMS      float64 `json:"delay_ms,omitempty"`
	JitterMS     float64 `json:"jitter_ms,omitempty"`
	Distribution string  `json:"distribution,omitempty"` // "": Uniform

	Copies   int             `json:"copies,omitempty"`    // for Duplicate: number of copies; 0: 1
	Window   int             `json:"window,omitempty"`    // for Reorder: messages to collect; 0: 4
	WindowMS float64         `json:"window_ms,omitempty"` // for Reorder: longest time to collect; 0: 100
	Field    string          `json:"field,omitempty"`     // for Corrupt: a field of the body, which must be a map
	Value    json.RawMessage `json:"value,omitempty"`     // for Corrupt: the new value; nil: flip one bit of the old one

	DurationMS int64 `json:"duration_ms,omitempty"` // 0: until it is removed
	ExpiresMS  int64 `json:"expires_ms,omitempty"`  // in API responses: the time left until the fault is removed

	State
}

// State counts what a Fault has done on one link. Only responses of the control API contain it.
type State struct {
	Matched   uint64 `json:"matched,omitempty"`   // messages selected
	Applied   uint64 `json:"applied,omitempty"`   // of these, the ones that the fault changed, delayed or lost
	Holding   int    `json:"holding,omitempty"`   // messages held now
	Exhausted bool   `json:"exhausted,omitempty"` // Nth or Count is used up: the fault has no effect any more

	// Deprecated: Use Applied.
	Struck uint64 `json:"struck,omitempty"`
}

const (
	defaultWindow   = 4
	defaultWindowMS = 100
)

// WithDefaults returns f with the documented default in each field that has its zero value.
func (f Fault) WithDefaults() Fault {
	f.Kind = cmp.Or(f.Kind, match.Request)
	f.Name = cmp.Or(f.Name, f.Type+"_"+f.Kind)
	if f.Probability == nil {
		f.Probability = new(1.0)
	}
	switch f.Type {
	case Duplicate:
		f.Copies = cmp.Or(f.Copies, 1)
	case Reorder:
		f.Window = cmp.Or(f.Window, defaultWindow)
		f.WindowMS = cmp.Or(f.WindowMS, defaultWindowMS)
	}
	f.State = State{}
	return f
}
