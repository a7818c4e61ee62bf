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
	Reply string // the bytes for the caller
	// Restarts says that the callee has no Reply on this connection. It closes it, and gives the error on the caller's next one.
	Restarts bool
	// LacksLock says that the error is a deadlock, although the transaction holds no lock yet. Few statements can really have one then.
	LacksLock bool

	// Without Instead, the connection ends after the reply. Otherwise it goes on: the callee gets these bytes in place of the segment,
	// which bring its session into the state that the error implies. The segment must then hold whole requests, and nothing else.
	Instead string
	// IsWhole reports whether the callee has finished its answer to Instead. The caller gets Reply in place of that answer.
	IsWhole func(answer []byte) bool
}

// IsPossible reports whether a scenario can have the error.
func (r Refusal) IsPossible() bool { return r.Reply != "" || r.Restarts }

// IsUsual reports whether any real server could answer so at this request. A hunt draws only such errors.
func (r Refusal) IsUsual() bool { return r.Reply != "" && !r.LacksLock }
