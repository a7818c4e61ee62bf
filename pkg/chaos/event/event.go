package event

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"
)

// The kinds of events, each with the type of its Detail.
const (
	ConnectionOpened  = "connection_opened"  // a link accepted a connection; ConnectionDetail
	ConnectionClosed  = "connection_closed"  // a connection ended; ConnectionDetail
	ConnectionRefused = "connection_refused" // the proxy refused a new connection; ConnectionDetail
	Change            = "change"             // a set of changes took effect; ChangeDetail of package chaos
	Trigger           = "trigger"            // a trigger fired; TriggerDetail
	Fault             = "fault"              // a message fault was applied to a frame; FaultDetail
	Message           = "message"            // a frame was received; MessageDetail
	Violation         = "violation"          // an observer saw a broken rule of the protocol
	Lost              = "lost"               // this reader missed events; LostDetail
)

// Kinds returns the kinds that a Filter can name. Lost is not one of them: it cannot be filtered out.
func Kinds() []string {
	return []string{ConnectionOpened, ConnectionClosed, ConnectionRefused, Change, Trigger, Fault, Message, Violation}
}

// Event is one thing that happened in a proxy.
type Event struct {
	Seq        uint64          `json:"seq"`                  // numbers the events from 1; for Lost, the number of the last lost event
	Time       time.Time       `json:"time"`                 // wall clock
	Mono       int64           `json:"mono"`                 // CLOCK_MONOTONIC in ns, comparable between the processes of one machine
	Kind       string          `json:"kind"`                 // ConnectionOpened, …
	Link       string          `json:"link,omitempty"`       // "" if the event does not concern a single link
	Connection uint64          `json:"connection,omitempty"` // counts the connections that the link accepted, from 1
	Detail     json.RawMessage `json:"detail,omitempty"`     // see the kinds
}

// ConnectionDetail describes a connection.
type ConnectionDetail struct {
	Client string  `json:"client"`           // the client's address
	Caller *Caller `json:"caller,omitempty"` // the process that opened it, if several links share the address
	Reason string  `json:"reason,omitempty"` // why it was closed or refused
	Reset  bool    `json:"reset,omitempty"`  // client and upstream saw a reset
}

// Caller is the process that opened a connection.
type Caller struct {
	PID     int    `json:"pid"`
	Command string `json:"command"` // the first 15 bytes of the program's name
}

// MessageDetail describes a frame as it was received from its sender.
type MessageDetail struct {
	Direction string `json:"direction"` // "upstream" or "downstream"
	Kind      string `json:"kind"`      // "request", "response" or "notification"
	Method    string `json:"method"`    // a response has the method of its request
	ID        uint32 `json:"id"`        // the id that the client gave the call
	Bytes     int    `json:"bytes"`
	// Fields summarizes the body: numbers, booleans and short strings with their values, and arrays with their lengths.
	Fields map[string]any `json:"fields,omitempty"`
	Fate   []string       `json:"fate,omitempty"` // what faults do to the frame, in order: "delay", "drop", …; empty if only forwarded
}

// FaultDetail describes a message fault that was applied to a frame.
type FaultDetail struct {
	Fault   string  `json:"fault"`  // its name
	Type    string  `json:"type"`   // "drop", …
	Kind    string  `json:"kind"`   // "request" or "response"
	Method  string  `json:"method"` // a response has the method of its request
	ID      uint32  `json:"id"`     // the id that the client gave the call
	N       uint64  `json:"n"`      // the message's number for this fault; see fault.Ordinal
	DelayMS float64 `json:"delay_ms,omitempty"`
}

// TriggerDetail describes one firing of a trigger, after its changes were made or rejected.
type TriggerDetail struct {
	Trigger string `json:"trigger"`
	N       uint64 `json:"n"`     // counts the firings of the trigger, from 1
	Phase   string `json:"phase"` // "before" or "after"
	Kind    string `json:"kind"`  // the kind of the message: "request" or "response"
	Method  string `json:"method"`
	Error   string `json:"error,omitempty"` // why the changes could not be made
}

// LostDetail says how many events a reader missed. The count is exact for a reader that was too slow. It is an upper bound for a reader
// that reconnects after the hub has discarded old events.
type LostDetail struct {
	Count     uint64 `json:"count"`
	Restarted bool   `json:"restarted,omitempty"` // the proxy has restarted since the reader's last event, so the count is unknown
}

// Filter selects events. The zero value selects every kind but Message.
type Filter struct {
	Kinds []string // none: every kind but Message
	Links []string // none: all. Events that do not concern a single link are always selected
	After string   // resume after this event id (Stream.LastID) or event number (Event.Seq); "": only new events
}

// Validate reports a kind that does not exist.
func (f Filter) Validate() error {
	for _, kind := range f.Kinds {
		if !slices.Contains(Kinds(), kind) {
			return fmt.Errorf("kind %q: must be one of %q", kind, Kinds())
		}
	}
	return nil
}

func (f Filter) hasKind(kind string) bool {
	if len(f.Kinds) == 0 {
		return kind != Message
	}
	return slices.Contains(f.Kinds, kind)
}

func (f Filter) matches(e Event) bool {
	return f.hasKind(e.Kind) && (len(f.Links) == 0 || e.Link == "" || slices.Contains(f.Links, e.Link))
}
