package request

import (
	"cmp"
	"fmt"
	"math/bits"
	"time"
)

// Kind is what equal requests have in common.
type Kind struct {
	From     string `json:"from"`
	To       string `json:"to"`
	Port     uint16 `json:"port"`
	Protocol string `json:"protocol"`
	Name     string `json:"name"` // without values, as in POST /orders/{}
}

// TCP is the protocol of connections that no [Protocol] understands. Their requests are named by Connect and [Turn].
const (
	TCP     = "tcp"
	Connect = "connect" // an attempt that has failed
)

// Turn returns the name of what a caller sends until the callee speaks, by the size of its first segment.
func Turn(size int) string {
	return fmt.Sprintf("turn under %d bytes", 1<<max(4, bits.Len(uint(size))))
}

// IsTurn reports whether the requests are turns. These may need no answer.
func (k Kind) IsTurn() bool { return k.Protocol == TCP && k.Name != Connect }

// Empty is the status of a reply that has found nothing: no row, or no value.
const Empty = "empty"

// Phase is a part of a run. It is empty from the end of the start to the last checks.
type Phase string

// The phases.
const (
	Starting Phase = "start"
	Checking Phase = "final"
)

// The values of [Record.Call] that name no call.
const (
	NoCall       = 0  // its caller was working for no client
	SeveralCalls = -1 // it was working for several, and no identifier tells for which
)

// Record is one request. Times are CLOCK_MONOTONIC nanoseconds.
type Record struct {
	Kind
	Connection int     `json:"connection"` // counts those of a run
	Sent       int64   `json:"sent"`
	Arrived    bool    `json:"arrived,omitempty"` // the callee's machine has acknowledged at least its beginning
	Replied    int64   `json:"replied,omitempty"` // when the callee sent the end of its reply; 0: never
	Ended      int64   `json:"ended"`
	Outcome    Outcome `json:"outcome"`
	Status     string  `json:"status,omitempty"` // of the reply, even a lost one: 503, 40001, LOADING
	Bytes      int     `json:"bytes,omitempty"`  // of a turn
	Phase      Phase   `json:"phase,omitempty"`  // in which it ended

	// ErrorInside describes an error that came with a status of success, as in GraphQL. Only stored records have it.
	ErrorInside string `json:"error_inside,omitempty"`

	// Change is empty if the name and the status imply it: see [Record.ChangeFor].
	Change Change `json:"change,omitempty"`
	// Writes names what an effect has committed, unless that is only the request itself.
	Writes []string `json:"writes,omitempty"`

	// Call is Sent of the client's request that has caused this one or is this one, or else NoCall or SeveralCalls.
	Call int64 `json:"call,omitempty"`

	// Words has a number for each word that a client has sent, negative if it has a digit. The numbers hold only within one run.
	// A [Tally] makes them.
	Words []int `json:"words,omitempty"`

	// Lone is true of a message that is not one of a pair: it needs no reply, or the callee has sent it unasked. Nobody waits for it.
	// Replied is then the time from which the callee is known to have had it.
	Lone bool `json:"lone,omitempty"`

	Encrypted bool `json:"encrypted,omitempty"` // it is a turn under TLS
	WebSocket bool `json:"websocket,omitempty"` // it is the handshake of one, or a turn after that

	// Behind is how long the caller had waited in silence for an earlier reply on this connection, if that was long.
	Behind time.Duration `json:"behind,omitempty"`
	Marks  []Mark        `json:"marks,omitempty"` // a [Tally] makes them from Content
	Allows []Action      `json:"-"`               // those of [Errors] that were usual at it, if that was looked up, and CutReply
	// Connecting is how long the caller had waited for the connection, if this is its first request. It is not stored.
	Connecting time.Duration `json:"-"`
	// ReplyBegan means that the callee has begun to answer, and so has done its work. It is not stored.
	ReplyBegan bool    `json:"-"`
	Content    Content `json:"-"`
}

// IsAwaited reports whether the caller is known to wait for a reply.
func (r Record) IsAwaited() bool { return !r.IsTurn() && !r.Lone }

// MayBeStream reports whether the callee has sent only a part of the reply. It may never mean to end it.
func (r Record) MayBeStream() bool { return r.ReplyBegan && r.Replied == 0 }

// IsUnanswered reports whether the caller is known to lack a reply that was due.
func (r Record) IsUnanswered() bool {
	return r.IsAwaited() && (r.Outcome == Closed || r.Outcome == Abandoned || r.Outcome == Dead)
}

// BySent orders requests by their beginning.
func BySent(a, b Record) int { return cmp.Compare(a.Sent, b.Sent) }

// Outcome is how a request has ended for its caller.
type Outcome string

// The outcomes. With the first two, the caller's machine has acknowledged the whole reply.
const (
	OK        Outcome = "ok"
	Error     Outcome = "error"     // the reply says so
	Closed    Outcome = "closed"    // the connection was refused, reset or closed by the callee
	Abandoned Outcome = "abandoned" // the caller has given up, or has ended
	Open      Outcome = "open"      // it was under way when the recording ended
	Dead      Outcome = "dead"      // likewise, but the callee's end was gone, and the caller did not know
	Unseen    Outcome = "unseen"    // its connection could not be followed any further
)
