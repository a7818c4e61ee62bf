package request

// Answerer invents an error for a request.
type Answerer interface {
	// Answer is the Refusal of a [Parser].
	Answer(Action) Refusal
}

// Refuser is what programs for earlier releases know of an [Answerer].
type Refuser interface {
	// Refusal returns the reply for the action Refuse.
	Refusal() string
}

// Refusal is an error that the caller gets in the name of the callee, which does not get the present segment.
type Refusal struct {
	Reply string // the bytes for the caller; "": no such error is possible

	// Without Instead, the connection ends after the reply. Otherwise it goes on: the callee gets these bytes in place of the segment,
	// which bring its session into the state that the error implies. The segment must then hold whole requests, and nothing else.
	Instead string
	// IsWhole reports whether the callee has finished its answer to Instead. The caller gets Reply in place of that answer.
	IsWhole func(answer []byte) bool
}
