package raft

// signal wakes one reader. It has capacity one: if it is raised several times before the reader looks, the reader wakes once
// (scenarios/lab/notes.md, note 19).
type signal chan struct{}

func newSignal() signal { return make(signal, 1) }

// raise never blocks.
func (s signal) raise() {
	select {
	case s <- struct{}{}:
	default:
	}
}
