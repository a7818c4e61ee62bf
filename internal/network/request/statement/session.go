package statement

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// MaxPrepared is how many prepared statements of a connection keep their names. Further ones are called Unknown.
const MaxPrepared = 1024

// Run is a request that runs or prepares a text.
type Run struct {
	Name     string
	Formerly []string // as in [request.Asker]

	CountsRows bool // its last statement reads or writes rows, so that a count of 0 means that it has found none
	IsCall     bool // its last statement calls a procedure

	// The following are false for several statements.
	Begins          bool
	Commits         bool
	MayDeadlock     bool
	MayNotSerialize bool
	HoldsLock       bool // an earlier statement of its transaction has taken one, or it changes every row of a table

	secret       bool
	mayOverwrite bool
	changes      []change // of each statement
	results      int      // see NoteResult
	hidden       string   // the first of its statements
}

// Show tells a request the values with which it runs.
func (r Run) Show(to request.Pending, values []byte) {
	if r.secret {
		to.Conceals()
	}
	if r.mayOverwrite {
		to.Has(request.MayOverwrite)
	}
	if r.hidden != "" {
		to.AlsoWrites(r.hidden)
	}
	to.Carries(values)
}

// Session follows the statements of one connection. Its zero value is ready for use.
type Session struct {
	prepared      map[string]Text
	previous      string // the last statement that was no aside
	former        formerSession
	transaction   transaction
	isolation     isolation // of a transaction that asks for none
	isDistributed bool      // it has used XA, in which a transaction does not end by a ROLLBACK
}

// Keep adds a text to a map, unless that would take too much memory.
func Keep(texts map[string]Text, name string, t Text) {
	const longest = 100
	_, isKnown := texts[name]
	hasRoom := len(texts) < MaxPrepared && len(name) <= longest
	if isKnown || hasRoom || name == "" {
		texts[strings.Clone(name)] = t
	}
}

// Remember takes a prepared statement.
func (s *Session) Remember(name string, t Text) {
	if s.prepared == nil {
		s.prepared = map[string]Text{}
	}
	Keep(s.prepared, name, t)
}

// Prepared returns the zero value for a statement that was not remembered.
func (s *Session) Prepared(name string) Text { return s.prepared[name] }

// Forget frees a prepared statement.
func (s *Session) Forget(name string) { delete(s.prepared, name) }

// EndTransaction says that no transaction is known to be open.
func (s *Session) EndTransaction() {
	s.transaction = transaction{}
}

// Reset says that the server has forgotten the statements and the settings of the connection.
func (s *Session) Reset() { *s = Session{previous: s.previous, former: s.former} }

// Run takes a text that is executed. A commit is named by the statement before it, which tells the commits of a program apart.
func (s *Session) Run(t Text) Run {
	var run Run
	before := s.previous
	parts := make([]part, len(t.parts))
	for i, p := range t.parts {
		p = s.resolved(p)
		parts[i] = p
		run.noteChange(p)
		isLast := i == len(parts)-1
		run.secret = run.secret || p.secret
		run.mayOverwrite = run.mayOverwrite || p.overwrites || (p.maySkip && !isLast) // only the last one has a status
		run.CountsRows = isWrite(p.name) || isOneOf(verbOf(p.name), "SELECT", "WITH", "LOAD")
		run.IsCall = verbOf(p.name) == "CALL"
		if len(parts) == 1 {
			s.describeAlone(&run, p)
		}
		s.follow(p)
	}
	run.Name = nameOf(parts)
	if before != "" && nameOf(slices.DeleteFunc(parts, isAside)) == commit {
		run.Name = commitAfter + before
	}
	run.Formerly = aliases(run.Name, s.former.run(t.parts))
	return run
}

// resolved replaces an EXECUTE by its statement.
func (s *Session) resolved(p part) part {
	if p.name != Unknown || p.handle == "" {
		return p
	}
	if known := s.prepared[p.handle].parts; len(known) == 1 {
		return known[0]
	}
	return p
}

func (s *Session) describeAlone(run *Run, p part) {
	run.Begins = p.name == begin
	run.Commits = p.name == commit
	run.HoldsLock = s.transaction.holdsLocks || p.locksTable
	run.MayDeadlock = !s.isDistributed && s.transaction.mayDeadlock(p)
	run.MayNotSerialize = s.transaction.mayNotSerialize(p, cmp.Or(s.transaction.isolation, s.isolation))
}

// isAside reports whether a statement tells nothing about the work of its transaction.
func isAside(p part) bool {
	return p.prepares != nil || isOneOf(p.name, "SAVEPOINT", "RELEASE", rollbackTo, deallocate)
}

// follow notes what a statement does to the session.
func (s *Session) follow(p part) {
	if !isAside(p) {
		s.previous = p.name
	}
	switch {
	case p.prepares != nil:
		s.Remember(p.handle, Text{parts: []part{*p.prepares}, isRead: true})
	case p.name == deallocate && p.handle != "":
		s.Forget(p.handle)
	case p.name == deallocate:
		clear(s.prepared)
	case p.name == discardAll:
		s.Reset()
	case p.name == commit, p.name == rollback, p.name == "ABORT":
		s.EndTransaction()
	case p.name == begin:
		s.transaction = transaction{isolation: p.isolation}
	case p.name == rollbackTo:
		s.transaction.holdsLocks = false
	case p.name == "XA":
		s.isDistributed = true
	case p.isDefault:
		s.isolation = p.isolation
	case p.isolation != 0:
		s.transaction.isolation = p.isolation
	case p.locks != locksNothing:
		s.transaction.holdsLocks = true
	}
}
