package jepsen

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"

	"whitewater/internal/base/plural"
	"whitewater/internal/check/queue"
	"whitewater/internal/command/jepsen/edn"
	"whitewater/pkg/harness/load"
)

// queues is the models "queue" and "total-queue".
type queues struct {
	total    bool // a message may come twice, but must come
	messages dictionary
	moves    []move
	blind    int   // dequeues of unknown outcome
	emptied  int   // 1 + the index of the last operation to begin that left the queue empty
	crashed  int32 // the line of a drain of unknown outcome
	since    int64 // when emptied began
}

// move is a message that goes in or comes out.
type move struct {
	*operation
	index   int
	message int32
	in      bool
}

// saysEmpty matches what clients answer if there is no message.
var saysEmpty = regexp.MustCompile(`^(?i)(queue.)?(empty|exhausted)$`)

func newQueue(o Options) model { return &queues{total: o.Model == "total-queue"} }

func (q *queues) add(s step) error {
	kind := s.value.Kind()
	switch {
	case s.f == "enqueue" && kind == edn.Nil && s.ended == endedOK:
		return errors.New("nil cannot be enqueued, because it means that the queue is empty")
	case s.f == "enqueue":
		if kind != edn.Nil && s.ended != endedFail {
			q.moves = append(q.moves, move{s.operation, s.index, q.messages.number(s.value), true})
		}
	case s.ended == endedInfo && s.f == "drain":
		q.crashed = s.line
	case s.ended == endedInfo:
		q.blind++
	case s.ended == endedFail:
		if saysEmpty.Match(s.written.reason().Name()) {
			q.empty(s)
		}
	case s.f == "dequeue" && kind != edn.Nil && (kind != edn.Keyword || !saysEmpty.Match(s.value.Name())):
		q.moves = append(q.moves, move{s.operation, s.index, q.messages.number(s.value), false})
	case s.f == "drain" && kind != edn.List && kind != edn.Set && kind != edn.Nil:
		return errors.New("a drain returns a list of messages")
	default:
		for item := range s.value.Items() {
			q.moves = append(q.moves, move{s.operation, s.index, q.messages.number(item), false})
		}
		q.empty(s)
	}
	return nil
}

func (q *queues) empty(s step) {
	if q.emptied == 0 || s.call > q.since {
		q.emptied, q.since = s.index+1, s.call
	}
}

// history returns the operations for the checker, which needs unique messages. Of several equal ones, a dequeue gets the oldest that
// waits, and an acknowledged one before any other. The id of an operation is its index in moves.
func (q *queues) history() []load.Operation {
	moment := func(m move) (at, tie int64) {
		if m.in {
			return m.call, 0
		}
		return m.ret, 1
	}
	slices.SortStableFunc(q.moves, func(a, b move) int {
		at, tie := moment(a)
		otherAt, otherTie := moment(b)
		return cmp.Or(cmp.Compare(at, otherAt), cmp.Compare(tie, otherTie))
	})
	type copies struct {
		waiting [2][]string // acknowledged, and not
		last    string      // delivered
	}
	all, ops := make([]copies, len(q.messages.texts)), make([]load.Operation, len(q.moves), len(q.moves)+q.blind)
	for i, m := range q.moves {
		c, op := &all[m.message], &ops[i]
		*op = load.Operation{ID: i, Kind: load.Dequeue, Call: m.call, Return: m.end(), Outcome: m.outcome()}
		switch name := strconv.Itoa(i); {
		case m.in && m.ended == endedOK:
			op.Kind, op.Input, c.waiting[0] = load.Enqueue, name, append(c.waiting[0], name)
		case m.in:
			op.Kind, op.Input, c.waiting[1] = load.Enqueue, name, append(c.waiting[1], name)
		default:
			if from := slices.IndexFunc(c.waiting[:], func(names []string) bool { return len(names) > 0 }); from >= 0 {
				c.last, c.waiting[from] = c.waiting[from][0], c.waiting[from][1:]
			}
			op.Output = cmp.Or(c.last, name)
		}
	}
	for range q.blind {
		ops = append(ops, load.Operation{Kind: load.Dequeue, Outcome: load.Unknown})
	}
	return ops
}

func (q *queues) text(op *load.Operation) string { return q.messages.texts[q.moves[op.ID].message] }

func (q *queues) judge(_ context.Context, v *verdict) {
	r := queue.Check(q.history())
	if q.total {
		q.judgeMissing(v, r)
	}
	for _, op := range r.NeverSent {
		v.fail([]int{q.moves[op.ID].index}, "the queue delivered %s, which nobody had enqueued", q.text(op))
	}
	delivered := 0
	for _, m := range q.moves {
		if !m.in {
			delivered++
		}
	}
	for _, p := range r.Duplicated {
		if !q.total {
			v.fail([]int{q.moves[p.Second.ID].index, q.moves[p.First.ID].index}, "the queue delivered %s more often than it was enqueued", q.text(p.Second))
		}
	}
	switch {
	case delivered == 0:
		v.idle("no message was delivered")
	case !q.total:
		v.pass("each of %s was delivered once, after it was enqueued", plural.Count(delivered, "message"))
	case len(r.Missing) > 0:
		v.pass("%s %s delivered, with %s; %d more may have gone to dequeues of unknown outcome",
			plural.Count(r.Acknowledged-len(r.Missing), "acknowledged message"), plural.Agree(r.Acknowledged-len(r.Missing), "was", "were"), plural.Count(len(r.Duplicated), "duplicate"), len(r.Missing))
	}
	v.pass("all %s %s delivered, with %s",
		plural.Count(r.Acknowledged, "acknowledged message"), plural.Agree(r.Acknowledged, "was", "were"), plural.Count(len(r.Duplicated), "duplicate"))
}

func (q *queues) judgeMissing(v *verdict, r queue.Result) {
	lost := slices.DeleteFunc(slices.Clone(r.Missing), func(op *load.Operation) bool { return q.emptied == 0 || op.Return >= q.since })
	switch {
	case len(r.Missing) > 0 && q.crashed != 0:
		v.unknown("%s %s not delivered, but the drain in line %d may have taken %s",
			plural.Count(len(r.Missing), "acknowledged message"), plural.Agree(len(r.Missing), "was", "were"), q.crashed, plural.Agree(len(r.Missing), "it", "them"))
	case len(lost) > r.Blind:
		excuse := ""
		if r.Blind > 0 {
			excuse = ", and dequeues of unknown outcome can have taken only " + strconv.Itoa(r.Blind)
		}
		for _, op := range lost {
			v.fail([]int{q.moves[op.ID].index, q.emptied - 1}, "%s was never delivered (%d of %s %s missing%s)",
				q.text(op), len(lost), plural.Count(r.Acknowledged, "acknowledged message"), plural.Agree(len(lost), "is", "are"), excuse)
		}
	case len(lost) < len(r.Missing):
		v.unknown("%s may still be in the queue: end the history with a drain, or use --model queue",
			plural.Count(len(r.Missing)-len(lost), "acknowledged message"))
	}
}
