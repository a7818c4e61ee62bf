package wire

import "time"

// ConnState is the state of a Client's connection.
type ConnState string

// The states of a Client's connection.
const (
	Idle       ConnState = "idle" // not dialled yet, or a connection that had worked was lost
	Connecting ConnState = "connecting"
	Connected  ConnState = "connected"
	Backoff    ConnState = "backoff" // from a failure until the next dial
)

// ClientMetrics are callbacks for the events of a Client. Each may be nil. They must not block or call the Client.
type ClientMetrics struct {
	State    func(ConnState) // on each change, in order
	Dialed   func(err error) // after each dial
	Sent     func(bytes int) // after each request
	Received func(bytes int) // after each read
	// Called is called when a call has ended. result is one of: ok, remote_error, timeout, canceled, unreachable, closed,
	// too_large, malformed, overloaded, error.
	Called func(method, result string, took time.Duration)
	// Late is called when a response arrives after its call's context has ended. That tells a slow peer from one that does not answer.
	// If hundreds of such calls are unanswered, some of their responses are not reported.
	Late func(method string, took time.Duration)
}

func (m ClientMetrics) withDefaults() ClientMetrics {
	if m.State == nil {
		m.State = func(ConnState) {}
	}
	if m.Dialed == nil {
		m.Dialed = func(error) {}
	}
	if m.Sent == nil {
		m.Sent = func(int) {}
	}
	if m.Received == nil {
		m.Received = func(int) {}
	}
	if m.Called == nil {
		m.Called = func(string, string, time.Duration) {}
	}
	if m.Late == nil {
		m.Late = func(string, time.Duration) {}
	}
	return m
}

// ServerMetrics are callbacks for the events of a Server. Each may be nil. They must not block.
type ServerMetrics struct {
	// Begun is called for each request, and Answered after its response. method is "unknown" if it is not registered.
	// code is ok, error, too_large (the reply) or malformed (the arguments).
	Begun    func(method string)
	Answered func(method, code string, took time.Duration)
	// Rejected is called when the server closes a connection because of a bad frame. code is too_large if the frame exceeds a limit,
	// or malformed if it is not a valid request. Malformed arguments are reported to Answered instead.
	Rejected func(code string)

	// Deprecated: Use Rejected.
	Refused func(code string)
}

func (m ServerMetrics) withDefaults() ServerMetrics {
	if m.Begun == nil {
		m.Begun = func(string) {}
	}
	if m.Answered == nil {
		m.Answered = func(string, string, time.Duration) {}
	}
	if m.Rejected == nil {
		m.Rejected = m.Refused
	}
	if m.Rejected == nil {
		m.Rejected = func(string) {}
	}
	return m
}
