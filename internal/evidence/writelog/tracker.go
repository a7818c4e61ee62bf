package writelog

import (
	"slices"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/mysql"
	"whitewater/internal/network/request/postgres"
	"whitewater/internal/network/request/protocols"
	"whitewater/pkg/harness/record"
)

// mostEntries bounds the memory of a tracker. Once it holds so many identifiers, commits and words, it follows no further writes.
const mostEntries = 400_000

// Tracker takes the requests of a run in the order of their ends. It is not safe for concurrent use.
type Tracker struct {
	mark    func(request.Token) request.Mark
	sent    map[request.Token]*sending
	inserts inserts
	reads   reads
	until   int64
	stopped bool
}

// sending is how clients have sent an identifier in requests that may write.
type sending struct {
	times  int
	first  Ref
	marked bool // the record of that request has its mark
}

// NewTracker takes the function that makes the marks of the run.
func NewTracker(mark func(request.Token) request.Mark) *Tracker {
	return &Tracker{mark: mark, sent: map[request.Token]*sending{}, inserts: newInserts(), reads: newReads()}
}

// Stop says that requests are missing from here on. Any of them may have been a rollback or a deletion, so no later write is followed,
// and no resource is read again.
func (t *Tracker) Stop() { t.stopped = true }

// Add takes a request that a tally has given its marks.
func (t *Tracker) Add(r *request.Record) {
	if len(t.sent)+t.inserts.size()+len(t.reads.words) >= mostEntries {
		t.Stop()
	}
	if r.Phase == request.Starting {
		return
	}
	values := request.ValuesOf(r)
	mayWrite := r.From == record.Clients && protocols.Purpose(r.Kind).MayWrite
	if mayWrite {
		t.countSending(r, values)
	}
	if t.stopped {
		return
	}
	t.until = r.Ended
	switch {
	case mayWrite:
		t.inserts.noteRetry(r, values)
		t.reads.noteWrite(r, values)
		t.reads.noteCreation(r, values, t.sent)
	case r.From == record.Clients:
		t.reads.noteRead(r, values, t.sent)
	case r.Protocol == postgres.Protocol{}.Name(), r.Protocol == mysql.Protocol{}.Name():
		t.inserts.noteStatement(r, values)
	default:
		t.inserts.noteCall(r, values)
	}
}

// countSending goes on after Stop for known identifiers, because a client's request ends later than the commits that it causes.
func (t *Tracker) countSending(r *request.Record, values request.Values) {
	for _, token := range values.Asked {
		if known := t.sent[token]; known != nil {
			known.times++
		} else if !t.stopped {
			t.sent[token] = &sending{times: 1, first: refOf(r), marked: len(r.Marks) > 0}
		}
	}
}

// marksOf returns the marks of those identifiers that the record of requests has too.
func (t *Tracker) marksOf(tokens []request.Token) (marks []request.Mark) {
	for _, token := range tokens {
		if t.sent[token].marked {
			marks = append(marks, t.mark(token))
		}
	}
	slices.Sort(marks)
	return marks
}

// Record returns what the requests have shown. It has no resources: see [Tracker.Reread].
func (t *Tracker) Record(calm Calm) Record {
	return Record{Calm: calm, Until: t.until, Inserts: t.countInserts(calm)}
}
