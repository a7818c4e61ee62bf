package request

import (
	"bufio"
	"errors"
	"io"
	"net/http"
)

// Protocol reads the connections of one protocol.
type Protocol interface {
	Name() string
	// Begins reports whether a connection can begin with these bytes, of which there is at least one.
	Begins(first []byte, byCaller bool) bool
	// NewParser returns the parser of one connection.
	NewParser(Asker) Parser
	// IsShared reports whether callers send their requests without waiting for the replies to earlier ones, as a rule.
	IsShared() bool
	// HoldsLocks reports whether a server keeps the locks of an open transaction for as long as it believes in the connection.
	HoldsLocks() bool
	// Purpose tells what the requests of a name are for.
	Purpose(name string) Purpose
	// Meaning tells what the status of a reply says.
	Meaning(status string) Meaning
}

// FormerlyTurns is a protocol that an earlier release recorded as turns. A scenario may still aim at their names.
type FormerlyTurns interface {
	WasTurns()
}

// Asker is told of the requests that a parser finds.
type Asker interface {
	// Ask begins a request. "formerly" is the name that it had in an earlier release, by which a scenario may still aim at it.
	Ask(name string, formerly ...string) Pending
	// Tell takes a whole message of the caller that needs no reply. It is OK once the callee's machine has acknowledged it.
	// Until then, End can give it an Error.
	Tell(name string, values []byte) Pending
	// Deliver takes a whole message that the callee sends unasked. Faults take it for a reply. With a status, it is an Error.
	Deliver(name, status string, values []byte)
}

// Parser reads the two directions of a connection. Its methods take turns: one runs only while the other waits for bytes, so they share
// their state without a lock. If one returns before its stream has ended, the rest of the connection is recorded as turns.
type Parser interface {
	ReadRequests(*Stream) error
	ReadReplies(*Stream) error
	// Refusal returns the error that a real server could answer to a request without doing its work, for the action Refuse, Throttle or
	// Abort. It returns the zero value if the protocol has none, or if no server could send it now.
	Refusal(of Pending, action Action) Refusal
}

// Pending is a request without a reply. Only the first call of End counts.
type Pending interface {
	// Rename takes a better name that a later part of the request has shown. A fault can act there too, and the first name still matches.
	// It does nothing once the reply has begun.
	Rename(name string)
	// Begin says that the caller could act on the part of the reply that has been read. End implies it.
	Begin()
	// End takes OK or Error after the last byte of the reply, and Closed or Abandoned if a side cancels just this request.
	End(outcome Outcome, status string)
	// Carries takes values of the request, and Returns values of its reply. Neither may be given a login or a header.
	Carries(values []byte)
	Returns(values []byte)
	// HasBody says that a cut of the reply belongs between two positions of its stream, and may be repeated for further parts. A reply
	// whose parts are all empty is never cut. Without it, a cut falls into the messages that lead to Returns and End.
	HasBody(from, to int64)
	// Targets takes the path and query of a request of HTTP, and whether it has an idempotency key.
	Targets(target string, hasKey bool)
	// Conceals says that the values may hold a credential.
	Conceals()
	// Has takes what a request does to the data. It must come before End.
	Has(Effect)
	// AlsoWrites names a possible write that the name of the request does not show, such as a function in a query. It follows Ask at once.
	AlsoWrites(name string)
	// Keeps takes the head of a request of HTTP/1, after Targets and before its body.
	Keeps(head *http.Request)
	// Creates takes the header Location of a reply.
	Creates(location string)
}

// ErrOpaque says that the next bytes are not what a parser can read: they are wrong, encrypted, or of another protocol.
var ErrOpaque = errors.New("the bytes cannot be parsed")

// MaxHead is the most that a parser holds of one message.
const MaxHead = 64 << 10

// Stream is the bytes of one direction.
type Stream struct {
	*bufio.Reader
	// Segment counts the segments that have come. A fault at a request keeps the present one from the receiver, but not the earlier ones.
	Segment int

	source io.LimitedReader
	taken  counter
	idle   bool
	begun  int64 // see Begun
}

const unlimited = 1 << 62

// NewStream returns the stream of a reader.
func NewStream(from io.Reader) *Stream {
	s := &Stream{source: io.LimitedReader{R: from, N: unlimited}}
	s.taken.from = &s.source
	s.Reader = bufio.NewReader(&s.taken)
	return s
}

// counter counts the bytes that are read.
type counter struct {
	from  io.Reader
	bytes int64
}

func (c *counter) Read(into []byte) (int, error) {
	n, err := c.from.Read(into)
	c.bytes += int64(n)
	return n, err
}

// Limit makes the stream end after about MaxHead bytes, until lift is called. It is for a library that keeps all that it reads.
func (s *Stream) Limit() (lift func()) {
	s.source.N = MaxHead
	return func() { s.source.N = unlimited }
}

// Head reads "size" bytes, and returns up to "keep" of them.
func (s *Stream) Head(size, keep int) ([]byte, error) {
	if size < 0 {
		return nil, ErrOpaque
	}
	head := make([]byte, min(size, keep, MaxHead))
	if _, err := io.ReadFull(s, head); err != nil {
		return nil, err
	}
	_, err := s.Discard(size - len(head))
	return head, err
}

// Repeat reads one message after the other. It calls "read" only when the first byte has come, so the request of a reply is known by then.
func (s *Stream) Repeat(read func(*Stream) error) error {
	for {
		s.idle = true
		if _, err := s.Peek(1); err != nil {
			return err
		}
		s.idle = false
		s.begun = s.Position()
		if err := read(s); err != nil {
			return err
		}
	}
}

// Position returns how many bytes have been read.
func (s *Stream) Position() int64 { return s.taken.bytes - int64(s.Buffered()) }

// Begun returns how many bytes came before the message that Repeat reads now.
func (s *Stream) Begun() int64 { return s.begun }

// IsIdle reports whether Repeat waits between two messages.
func (s *Stream) IsIdle() bool { return s.idle }
