package writes

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/writelog"
)

func (r Run) doubled() outcome {
	o := outcome{
		name: NameDoubled, promise: check.PromiseNoDoubledWrites,
		lacking: "before the faults, no identifier of a client was seen in exactly one INSERT: " +
			"let the tests send new identifiers, and turn off TLS to the database",
	}
	compared := 0
	for _, insert := range r.Inserts {
		// If most early writes are repeated sooner or later, a background job may do that for each.
		if insert.Usual || insert.Calm.Once <= insert.Calm.Repeated {
			continue
		}
		compared += insert.All.Once
		o.observed = check.Observed{What: "committed inserts", From: r.Start, To: r.Until}
		for _, repeat := range insert.Repeats {
			switch c := r.caseOfRepeat(insert, repeat); {
			case r.mayHaveUndone(repeat):
			case repeat.PerAttempt:
				c.Text += "; that is right if the table has a row for each attempt"
				o.unclear = append(o.unclear, c)
			default:
				o.cases = append(o.cases, c)
			}
		}
	}
	slices.SortStableFunc(o.cases, func(a, b Case) int { return cmp.Compare(a.When, b.When) })
	o.passed = fmt.Sprintf("%s for %s committed once",
		plural.Count(compared, "insert"), plural.Agree(compared, "a request of a client was", "requests of clients were each"))
	return o
}

// mayHaveUndone reports whether a fault between two commits may have taken the first from the database. The second then only restores it.
func (r Run) mayHaveUndone(repeat writelog.Repeat) bool {
	return slices.ContainsFunc(r.Faults, func(f check.Fault) bool {
		takesData := f.Kind == check.FaultPower || f.Then == check.FaultPower || f.Kind == check.FaultDamage
		return takesData && f.Affects(repeat.First.To) && f.End() >= repeat.First.Sent && f.From <= repeat.Second.Sent
	})
}

func (r Run) caseOfRepeat(insert writelog.Insert, repeat writelog.Repeat) Case {
	text := fmt.Sprintf("a client sent `%s` once, but %s committed its `%s` twice, at %s and %s; without faults it does so once",
		repeat.Client.Name, insert.To, insert.Name, r.at(repeat.First.Sent), r.at(repeat.Second.Sent))
	trace := writelog.Trace{Requests: []writelog.Ref{repeat.Client, repeat.First, repeat.Second}, Marks: repeat.Marks}
	return Case{Text: text, Subject: repeat.Client.Name, When: repeat.Second.Sent, Node: insert.To, Trace: trace}
}
