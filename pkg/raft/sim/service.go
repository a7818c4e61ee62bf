package sim

import (
	"fmt"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// Service creates the state machines that a cluster replicates.
type Service interface {
	// NewMachine returns an empty state machine.
	NewMachine() Machine
}

// Machine is the state machine of one node, with the clients that wait for it. One goroutine calls its methods.
type Machine interface {
	raft.StateMachine

	// Write proposes an operation by calling propose, and returns propose's error unchanged. The returned function returns the answer
	// once there is one. It is called after each applied batch, each restore, and each change of leadership.
	Write(op Operation, now time.Time, propose func(command []byte) (protocol.Position, error)) (func() (Answer, bool), error)
	// Read returns a key's value in the applied state.
	Read(key string) Value
	// LeadershipChanged is called when the node starts or stops leading, and when it enters another term.
	LeadershipChanged(term protocol.Term, leading bool, commit protocol.Index)
	// Effects returns the effect of each client operation in the last Apply.
	Effects() []Effect
	// Digest is equal for equal states, the sessions included.
	Digest() uint64
}

// Operation is one request of a client. A client that repeats it sends the same value.
type Operation struct {
	ID      uint64 // counted from 1, unique in a run
	Kind    OperationKind
	Client  int
	Session string // the session id that Open returned; empty for Open and Get
	Number  uint64 // sequence number within the session, from 1; 0 for Open and Get
	Key     string
	Value   string
}

// String names the operation.
func (op Operation) String() string { return fmt.Sprintf("#%d", op.ID) }

// OperationKind says what an operation does.
type OperationKind string

// The operations. All except Get and Open take effect once, however often they are repeated.
const (
	Open   OperationKind = "open"   // opens a session
	Put    OperationKind = "put"    // the key's value becomes Value
	Append OperationKind = "append" // Value is appended to the key's value
	Create OperationKind = "create" // as Put, if the key is absent
	Delete OperationKind = "delete" // the key becomes absent
	Get    OperationKind = "get"    // a linearizable read; it is never proposed
)

// Value is the value of a key.
type Value struct {
	Present bool
	Data    string
}

// Answer is the result of an attempt.
type Answer struct {
	Outcome Outcome
	Session string // the new session id, for Open
	Reason  string // why the outcome is Unknown or Refused, for traces
}

// Outcome of an attempt.
type Outcome int

// The outcomes. An Unknown operation may have taken effect, may still do so, or never will.
const (
	Unknown    Outcome = iota
	Done               // it took effect, in this attempt or an earlier one
	KeyExisted         // only for Create: the key existed
	Refused            // it had no effect and never will
)

// Effect says what an applied entry did.
type Effect struct {
	Index     protocol.Index
	Client    string // the session
	Number    uint64 // the operation's sequence number within the session
	TookPlace bool   // false: it was repeated or refused
	Answer    Outcome
}
