package linear

import (
	"context"
	"fmt"
	"time"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Check returns the check "linearizability". Values may repeat, so it also judges the registers of other programs' histories: nil is an
// absent key. A mutex is a key too: to acquire it is a compare-and-set that expects no key, to release it a delete that finds the key.
func Check() check.Check {
	return checkOf(func(run *check.Run) History { return recorded(run.History) })
}

// CheckOf is like [Check], but judges a history in place of the run's.
func CheckOf(h History) check.Check {
	return checkOf(func(*check.Run) History { return h })
}

func checkOf(history func(*check.Run) History) check.Check {
	return check.Check{
		Name: "linearizability", Needs: "completed operations", From: check.Clients,
		Examine: func(ctx context.Context, r *check.Result) string { return linearizability(ctx, r, history(r.Run)) },
	}
}

// linearizability: each key behaves like a single copy that executes one operation at a time, at some moment between the
// operation's call and its return.
//
// An operation of unknown outcome takes effect at most once, at any time after its call. An operation that is known to have failed must
// have no effect. The revisions of a key must increase. If the search runs out of time or memory, the verdict is unknown.
func linearizability(ctx context.Context, r *check.Result, history History) string {
	j := &judge{search: newSearch(ctx, withDefaults(r.Run.Limits, history.Len()))}
	keys := keysOf(history)
	undecided := j.takeTurns(keys)
	r.Judged += j.explained
	r.Observed.Answers(r.Run.History, func(op *load.Operation) bool { return op.Kind != load.Put && op.Kind != load.Append })
	reportContradictions(r, j.search, history, j.found)
	if undecided > 0 {
		r.Unknown("%d of %s %s not decided: %s; %s",
			undecided, plural.Count(len(keys), "key"), plural.Agree(undecided, "was", "were"), j.whyStopped(), j.howToRaise(r.Run.CheckCommand))
	}
	return fmt.Sprintf("%s on %s %s linearizable",
		plural.Count(r.Judged, "operation"), plural.Count(len(keys), "key"), plural.Agree(r.Judged, "is", "are"))
}

// judge decides the keys of one history.
type judge struct {
	*search
	explained int // responses on linearizable keys
	found     []contradiction
	buffer    []load.Operation
}

// takeTurns shares the time among the keys, so that a hard one does not hide a failure on another, and returns how many are undecided.
// At first each key gets a small part of its share. What a key does not need goes to those after it. A key gets another turn if that is
// much longer, unless the verdict is already clear.
func (j *judge) takeTurns(keys []key) (undecided int) {
	had, undecided := make([]time.Duration, len(keys)), len(keys) // had is negative once a key is decided
	for _, part := range []int{16, 1, 1} {
		waiting := undecided
		for i, k := range keys {
			if had[i] < 0 {
				continue
			}
			turn := max(1, time.Until(j.deadline))
			if undecided > 1 {
				turn = max(1, turn/time.Duration(part*waiting))
			}
			if waiting--; turn <= 2*had[i] {
				continue
			}
			if had[i] = turn; j.decides(k, time.Now().Add(turn)) {
				had[i], undecided = -1, undecided-1
			}
		}
		if len(j.found) > 0 {
			break
		}
	}
	return undecided
}

// decides judges a key. A register whose values repeat is swept without a copy of its operations.
func (j *judge) decides(k key, until time.Time) bool {
	var t *timeline
	if !uniqueValues(k) {
		t = timelineOf(k)
	}
	linearizable := j.linearizable
	if t != nil {
		switch found := j.sweep(t, len(t.answered), halfway(until)); found.verdict {
		case porcupine.Ok:
			j.explained += len(t.answered)
			return true
		case porcupine.Illegal:
			op := k.At(int(t.answered[found.wrong].position))
			j.found = keepEarliest(j.found, contradiction{unexplained: op, when: op.Ended(), swept: &sweptKey{k, t, found}})
			return true
		}
		linearizable = j.porcupine
	}
	j.buffer = simplify(copyOf(j.buffer, k))
	found := linearizable(j.buffer, until)
	if found == porcupine.Illegal {
		j.found = keepEarliest(j.found, j.contradiction(j.buffer))
	}
	for i := 0; found == porcupine.Ok && i < len(j.buffer); i++ {
		if j.buffer[i].Outcome == load.OK {
			j.explained++
		}
	}
	return found != porcupine.Unknown
}

// halfway leaves half of the time to porcupine, which can be lucky where a sweep has too many states.
func halfway(until time.Time) time.Time { return until.Add(-time.Until(until) / 2) }

// linearizable reports whether an order explains the operations of one key. It searches only if it must.
func (s *search) linearizable(ops []load.Operation, until time.Time) porcupine.CheckResult {
	if found := decide(ops); found != porcupine.Unknown {
		return found
	}
	if t := timelineOf(recorded(ops)); t != nil {
		if found := s.sweep(t, len(t.answered), halfway(until)).verdict; found != porcupine.Unknown {
			return found
		}
	}
	return s.porcupine(ops, until)
}

// briefly is like linearizable, for questions that only improve an explanation.
func (s *search) briefly(ops []load.Operation) porcupine.CheckResult {
	if len(ops) > maxBriefSearch {
		return decide(ops)
	}
	return s.linearizable(ops, earlier(s.deadline, time.Now().Add(briefTime)))
}
