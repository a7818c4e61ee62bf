package steady

import "time"

// Look is one node at one moment. Times are CLOCK_MONOTONIC nanoseconds.
type Look struct {
	Node string

	Began   int64 // when its latest process started
	Runs    bool  // that process has not exited
	Down    bool  // it has exited, and nobody starts it again
	ReadyAt int64 // when that process passed its test of readiness; 0: not known

	Completed   int64  // when it exited with code 0, for good; 0: it has not
	CleanExits  int    // after which a supervisor started it again
	Failures    int    // likewise, with another code
	LastFailure string // how the last process that failed has ended

	Listens  bool   // see [Service.Listens]
	Loopback string // see [Service.Loopback]

	Used      time.Duration // processor time of its present processes
	Busy      bool          // they have used much of that since the last look, or wait for a disk
	Sleep     time.Duration // the longest wait of a thread that ends within [Horizon]
	LongSleep bool          // a thread waits for nothing but the time, for a second or more
	Connected bool          // it has a connection, or is making one
	Dormant   bool          // it is known to have no connection, and no thread wakes within Horizon
}

// Horizon is the longest sleep that is taken for a part of a start.
const Horizon = 30 * time.Second

// Role is what the system's file says about a node.
type Role struct {
	Service   string
	EndWithin time.Duration // it may be a job that takes so long
	MustStay  bool          // an exit with code 0 is recorded as completion, but is allowed only if it also happens without faults
	Ignored   bool          // it only holds tests
}

// Answer is what a request has got.
type Answer uint8

// The answers.
const (
	Served  Answer = iota
	Empty          // it was served, and nothing was found
	Error          // the reply is an error, such as 404 or NOGROUP
	Refused        // it got no reply, or one that says that the server cannot work
)

// Request is one that asks for work. A caller that is no node is the load.
type Request struct {
	From, To  string
	Name      string
	StandsFor string // the name of another request that does the same work, if there is one
	Answer    Answer
	Opaque    bool // its protocol is not understood
	Writes    bool // it is not known to be a read
	Removes   bool // it takes data away, as DELETE and LPOP do
	Took      time.Duration
	Ended     int64
}

// signature is equal for requests that do the same.
type signature struct {
	from, to, name string
	answer         Answer
}

// mostSignatures limits each set of signatures.
const mostSignatures = 4096

// signatures is a set of limited size.
type signatures map[signature]bool

func (s signatures) add(one signature) {
	if len(s) < mostSignatures {
		s[one] = true
	}
}
