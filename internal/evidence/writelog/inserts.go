package writelog

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

// mostRepeats is how many repeats of one statement a record lists.
const mostRepeats = 50

// inserts finds the rows that services have committed.
type inserts struct {
	open        map[int][]change // by connection: what its transaction has done so far
	uncommitted int              // changes in open
	committed   []change
	commits     int
	deletions   map[table]int // transactions that have deleted rows

	failed  map[call]int64 // when a client first sent a request that failed
	retries []retry

	failedCalls map[errand]int64 // when the first was sent
}

type table struct{ node, name string }

// change is an INSERT or a DELETE that has changed rows.
type change struct {
	Ref
	table   table
	deletes bool
	tokens  []request.Token
	shape   uint64

	transaction int  // counts the commits of the run
	deletions   int  // from its table before it
	isKnown     bool // the reply to its commit has reached the service
}

// call is equal for equal requests of clients.
type call struct {
	name string
	sum  uint64
}

// retry has the times at which a client sent a request that failed, and then an equal one.
type retry struct{ first, again int64 }

func newInserts() inserts {
	return inserts{open: map[int][]change{}, deletions: map[table]int{}, failed: map[call]int64{}, failedCalls: map[errand]int64{}}
}

func (s *inserts) size() int {
	return s.uncommitted + len(s.committed) + len(s.failed) + len(s.retries) + len(s.failedCalls)
}

// noteRetry takes a client's request that may write.
func (s *inserts) noteRetry(r *request.Record, values request.Values) {
	key := call{r.Name, values.Sum}
	first, hasFailed := s.failed[key]
	if hasFailed {
		s.retries = append(s.retries, retry{first, r.Sent})
	}
	if r.Outcome == request.OK {
		delete(s.failed, key)
	} else if !hasFailed {
		s.failed[key] = r.Sent
	}
}

// mayUndo matches the names of requests after which the earlier statements of a transaction may never be committed.
var mayUndo = regexp.MustCompile(`(^|; )(ROLLBACK|ABORT|PREPARE|XA|reset)\b`)

// noteStatement follows a transaction. It goes by the replies that the database has sent, whether or not they arrived.
func (s *inserts) noteStatement(r *request.Record, values request.Values) {
	hasSucceeded := r.Replied != 0 && (r.Status == "" || r.Status == request.Empty)
	if !hasSucceeded {
		s.takeOpen(r.Connection)
		return
	}
	changes := changesOf(r, values)
	if len(changes) > 0 {
		s.open[r.Connection] = append(s.open[r.Connection], changes...)
		s.uncommitted += len(changes)
	}
	switch {
	case len(s.open[r.Connection]) == 0:
	case mayUndo.MatchString(r.Name):
		s.takeOpen(r.Connection)
	case values.Effects&request.EndsTransaction != 0:
		s.commit(s.takeOpen(r.Connection), r.Outcome == request.OK)
	}
}

func (s *inserts) takeOpen(connection int) []change {
	changes := s.open[connection]
	delete(s.open, connection)
	s.uncommitted -= len(changes)
	return changes
}

// anyTable stands for all tables of a node.
const anyTable = "*"

// changesOf returns the deletions of a request, or else its first INSERT. The status tells only about the last statement, and never about
// a write inside WITH. So such a write may have deleted rows, and is not known to have added any.
func changesOf(r *request.Record, values request.Values) []change {
	var deletions, additions []change
	isEmpty := r.Status == request.Empty
	for _, w := range statement.Writes(r.Name) {
		switch {
		case w.Verb == "TRUNCATE": // its name has only one table
			deletions = append(deletions, change{table: table{r.To, anyTable}, deletes: true})
		case w.Verb == "DELETE" && (!isEmpty || !w.IsCounted):
			deletions = append(deletions, change{table: table{r.To, w.Table}, deletes: true})
		case w.Verb == "INSERT" && !isEmpty && !w.InWith:
			additions = append(additions, change{Ref: refOf(r), table: table{r.To, w.Table}, tokens: values.Asked, shape: values.Shape})
		}
	}
	if len(deletions) > 0 || values.Effects&request.MayOverwrite != 0 || len(values.Asked) == 0 {
		return deletions
	}
	return additions[:min(len(additions), 1)]
}

func (s *inserts) commit(changes []change, isKnown bool) {
	s.commits++
	for _, one := range changes {
		if one.deletes {
			s.deletions[one.table]++
			continue
		}
		one.transaction = s.commits
		one.isKnown = isKnown
		one.deletions = s.deletions[one.table] + s.deletions[table{one.table.node, anyTable}]
		s.committed = append(s.committed, one)
	}
}

// write is the commits of equal rows for the same identifiers of clients.
type write struct {
	commits []*change       // one of each transaction
	unique  []request.Token // those that clients sent only once
}

// writes groups the commits, and returns the groups in the order of their first.
func (t *Tracker) writes() (all []*write) {
	type row struct {
		table  table
		shape  uint64
		tokens string
	}
	byRow := map[row]*write{}
	for i := range t.inserts.committed {
		one := &t.inserts.committed[i]
		sent := slices.DeleteFunc(slices.Clone(one.tokens), func(token request.Token) bool { return t.sent[token] == nil })
		key := row{one.table, one.shape, fmt.Sprint(sent)}
		unique := slices.DeleteFunc(sent, func(token request.Token) bool { return t.sent[token].times > 1 })
		switch w := byRow[key]; {
		case len(unique) == 0:
		case w == nil:
			byRow[key] = &write{commits: []*change{one}, unique: unique}
			all = append(all, byRow[key])
		case w.commits[len(w.commits)-1].transaction != one.transaction:
			w.commits = append(w.commits, one)
		}
	}
	return all
}

// repeatOf returns the first two commits of a write that nothing explains.
func (t *Tracker) repeatOf(w *write) (Repeat, bool) {
	client := t.sent[w.unique[0]].first
	for i, second := range w.commits[1:] {
		first := w.commits[i]
		mayBeReplaced := first.deletions != second.deletions
		mayBeAskedFor := slices.ContainsFunc(t.inserts.retries, func(r retry) bool {
			return client.Sent <= r.first && r.first <= first.Sent && client.Sent < r.again && r.again <= second.Sent
		})
		if client.Sent <= first.Sent && !mayBeReplaced && !mayBeAskedFor {
			perAttempt := t.inserts.mayBePerAttempt(w, first, second)
			return Repeat{Client: client, First: first.Ref, Second: second.Ref, Marks: t.marksOf(w.unique), PerAttempt: perAttempt}, true
		}
	}
	return Repeat{}, false
}

func (t *Tracker) countInserts(calm Calm) (all []Insert) {
	index := map[table]int{}
	for _, w := range t.writes() {
		first := w.commits[0]
		if _, known := index[first.table]; !known {
			index[first.table] = len(all)
			all = append(all, Insert{To: first.To, Name: "INSERT INTO " + first.table.name})
		}
		insert := &all[index[first.table]]
		repeat, isRepeated := t.repeatOf(w)
		insert.All.add(isRepeated)
		if first.Sent < calm.Before {
			insert.Calm.add(isRepeated)
		}
		if len(w.commits) > 1 && w.commits[1].Sent < calm.Before {
			insert.Usual = true
		}
		if isRepeated && len(insert.Repeats) < mostRepeats {
			insert.Repeats = append(insert.Repeats, repeat)
		}
	}
	slices.SortFunc(all, func(a, b Insert) int { return cmp.Or(cmp.Compare(a.To, b.To), cmp.Compare(a.Name, b.Name)) })
	return all
}

func (c *Counts) add(isRepeated bool) {
	if isRepeated {
		c.Repeated++
	} else {
		c.Once++
	}
}
