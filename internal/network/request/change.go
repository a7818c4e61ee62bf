package request

import "cmp"

// Change is what a request that has succeeded may have done to the callee's data.
type Change string

// The changes. A request counts as a write unless it is known to change nothing.
const (
	Unchanged   Change = "none"
	Uncommitted Change = "uncommitted" // it has written inside a transaction that is still open
	Committed   Change = "committed"   // it is an effect: a write outside of a transaction, or the commit of one that wrote
)

// ChangeFor returns the change of a request that has succeeded, given the purpose of its name.
func (r *Record) ChangeFor(p Purpose) Change {
	switch {
	case r.Change != "":
		return r.Change
	case (p.MayWrite || p.ByServer) && r.Status != Empty:
		return Committed
	}
	return Unchanged
}

// Step is a request within the transactions of its connection.
type Step struct {
	Name    string
	Purpose Purpose
	Hidden  string // see [Pending.AlsoWrites]

	earlier Names // the writes of its transaction when it was sent
}

// Writes names the writes of the step's transaction, including its own.
func (s Step) Writes() Names { return s.earlier.With(s.write()) }

// write returns "" if the request itself cannot write.
func (s Step) write() string {
	if p := s.Purpose; (p.MayWrite || p.ByServer) && !p.Commits {
		return cmp.Or(p.StandsFor, s.Name)
	}
	return s.Hidden
}

// Transactions follows those of one connection, and decides which requests are effects. Its zero value is ready for use.
type Transactions struct {
	answered transaction // after the last reply
	expected transaction // after the last request; it differs only in a pipeline
}

// Ask takes a request when it is sent. "isPipelined" says that an earlier one has no reply yet.
func (t *Transactions) Ask(name string, p Purpose, isPipelined bool) Step {
	if !isPipelined {
		t.expected = t.answered
	}
	s := Step{Name: name, Purpose: p, earlier: t.expected.writes}
	mayLackWrites := isPipelined || !t.expected.isOpen
	if p.Commits && s.earlier == "" && mayLackWrites {
		s.earlier = Names(name)
	}
	t.expected.follow(s, 0)
	return s
}

// Answer takes a request when its reply has ended. It fills in Change and Writes of the record.
func (t *Transactions) Answer(s Step, r *Record) {
	if r.Outcome == Error {
		t.answered.fail(s, r.Content.effects)
		return
	}
	change := t.answered.follow(s, r.Content.effects)
	if change != r.ChangeFor(s.Purpose) {
		r.Change = change
	}
	if change == Committed && (s.earlier != "" || s.Hidden != "") {
		r.Writes = s.Writes().All()
	}
}

// transaction is the state of a connection between two requests.
type transaction struct {
	isOpen     bool
	isReported bool  // this server says in its replies whether a transaction is open
	writes     Names // that are not yet committed
}

// follow takes a request that succeeds.
func (t *transaction) follow(s Step, e Effect) Change {
	p := s.Purpose
	t.isReported = t.isReported || e.has(InTransaction|EndsTransaction)
	mayHaveBegunUnseen := !t.isOpen && !t.isReported
	t.isOpen = t.isOpenAfter(p, e)
	change := Unchanged
	switch {
	case p.Aborts, e.has(UndoesEarlier):
		t.writes = ""
	case p.Commits, e.has(CommitsEarlier), !t.isOpen:
		if t.writes != "" || (p.Commits && mayHaveBegunUnseen) {
			change = Committed
		}
		t.writes = ""
	}
	switch {
	case s.write() == "", e.has(ChangesNothing):
		return change
	case !t.isOpen:
		return Committed
	}
	t.writes = t.writes.With(s.write())
	if change == Committed || e.has(CommitsOwn) {
		return Committed
	}
	return Uncommitted
}

// isOpenAfter goes by the name only if the reply does not say, as in Redis and in the middle of a batch of PostgreSQL.
func (t *transaction) isOpenAfter(p Purpose, e Effect) bool {
	switch {
	case e.has(InTransaction):
		return true
	case e.has(EndsTransaction), p.Commits, p.Aborts:
		return false
	}
	return t.isOpen || p.Begins
}

// fail takes a request that has got an error. Most errors leave the transaction open.
func (t *transaction) fail(s Step, e Effect) {
	if s.Purpose.Commits || e.has(CommitsEarlier|UndoesEarlier) {
		t.isOpen = false
		t.writes = ""
	}
}
