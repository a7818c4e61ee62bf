package logs

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Check returns the check "logs".
func Check() check.Check {
	return check.Check{
		Name: "logs", Needs: "acknowledged messages", From: check.Clients, Examine: examine,
	}
}

// sighting is a message at an offset, and the first operation that has shown it there.
type sighting struct {
	offset, message int64
	op              *load.Operation
}

// log is what the history shows of one key.
type log struct {
	key       string
	sends     map[int64]*load.Operation // by message
	byOffset  map[int64]sighting
	byMessage map[int64]sighting
	lastPoll  map[int64]int64 // by message: when it was last returned
	offsets   []int64         // all that have a message, in order
	committed int64           // the highest offset that a client may have committed
}

// examination is one run of the check.
type examination struct {
	*check.Result
	logs map[string]*log
}

func examine(_ context.Context, r *check.Result) string {
	e := examination{r, map[string]*log{}}
	for _, step := range []func(*load.Operation){e.noteSend, e.notePoll} {
		for i := range r.Run.History {
			step(&r.Run.History[i])
		}
	}
	for _, l := range e.logs {
		l.offsets = slices.Sorted(maps.Keys(l.byOffset))
	}
	lastSend := map[[2]string]sighting{}
	for i := range r.Run.History {
		switch op := &r.Run.History[i]; {
		case op.Kind == load.Poll:
			e.judgePoll(op)
		case op.Kind == load.Assign && op.Outcome == load.OK:
			e.judgeCommitted(op)
		case op.Kind == load.Send && op.Outcome == load.OK:
			e.judgeOrder(op, lastSend)
		}
	}
	e.judgeLosses()
	return fmt.Sprintf("all %s of %s %s polled, each at its offset",
		plural.Count(r.Judged, "acknowledged message"), plural.Count(len(e.logs), "log"), plural.Agree(r.Judged, "was", "were"))
}

func (e examination) log(key string) *log {
	if e.logs[key] == nil {
		e.logs[key] = &log{
			key: key, sends: map[int64]*load.Operation{}, byOffset: map[int64]sighting{}, byMessage: map[int64]sighting{}, committed: -1,
			lastPoll: map[int64]int64{},
		}
	}
	return e.logs[key]
}

func (e examination) fail(op *load.Operation, other *load.Operation, format string, args ...any) {
	node := check.LastNode(*op)
	e.Fail(op.Ended(), node, "%s "+format, append([]any{node}, args...)...)
	if e.Name(*op); other != nil {
		e.Name(*other)
	}
}

func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64) // the harness has written it
	return n
}

func (e examination) noteSend(op *load.Operation) {
	if op.Kind != load.Send {
		return
	}
	l := e.log(op.Key)
	if l.sends[number(op.Input)] = op; op.Outcome == load.OK {
		e.see(l, sighting{number(op.Output), number(op.Input), op})
	}
}

// see reports two messages at one offset, and one message at two offsets.
func (e examination) see(l *log, s sighting) {
	first, taken := l.byOffset[s.offset]
	earlier, seen := l.byMessage[s.message]
	switch {
	case taken && first.message != s.message:
		e.fail(s.op, first.op, "has the message %d at offset %d of the log %s, where %s has the message %d",
			s.message, s.offset, l.key, check.LastNode(*first.op), first.message)
	case seen && earlier.offset != s.offset:
		e.fail(s.op, earlier.op, "has the message %d at offset %d of the log %s, but %s has it at offset %d",
			s.message, s.offset, l.key, check.LastNode(*earlier.op), earlier.offset)
	}
	if !taken {
		l.byOffset[s.offset] = s
	}
	if !seen {
		l.byMessage[s.message] = s
	}
}

func (e examination) notePoll(op *load.Operation) {
	if op.Kind != load.Poll {
		return
	}
	polled := load.FromLogText[load.Polled](op.Output)
	for _, key := range slices.Sorted(maps.Keys(polled)) {
		l := e.log(key)
		for _, pair := range polled[key] {
			e.Observed.Answer(op)
			last, again := l.lastPoll[pair[1]]
			l.lastPoll[pair[1]] = max(last, op.Ended())
			switch send := l.sends[pair[1]]; {
			case again:
			case send == nil:
				e.fail(op, nil, "returned the message %d from the log %s, to which no client has sent it", pair[1], key)
			case send.Outcome == load.Failed:
				e.fail(op, send, "returned the message %d from the log %s, although %s had refused it", pair[1], key, check.LastNode(*send))
			}
			e.see(l, sighting{pair[0], pair[1], op})
			if !op.Final {
				l.committed = max(l.committed, pair[0])
			}
		}
	}
}

// between returns the first message with an offset from "from" on and below "to".
func (l *log) between(from, to int64) (sighting, bool) {
	if i, _ := slices.BinarySearch(l.offsets, from); i < len(l.offsets) && l.offsets[i] < to {
		return l.byOffset[l.offsets[i]], true
	}
	return sighting{}, false
}

// judgePoll demands that a poll goes on where it was asked to, without a gap. A poll from 0 may begin later, since a log may drop its
// oldest messages; judgeLosses notices if nobody has seen them.
func (e examination) judgePoll(op *load.Operation) {
	asked, polled := load.FromLogText[load.Offsets](op.Input), load.FromLogText[load.Polled](op.Output)
	for _, key := range slices.Sorted(maps.Keys(polled)) {
		next := asked[key]
		for i, pair := range polled[key] {
			if skipped, is := e.log(key).between(next, pair[0]); is && (i > 0 || next > 0) {
				e.fail(op, skipped.op, "skipped offset %d in a poll of the log %s from %d on, which returned %v", skipped.offset, key, asked[key], polled[key])
				break
			}
			if pair[0] < next {
				e.fail(op, nil, "went back to offset %d in a poll of the log %s from %d on, which returned %v", pair[0], key, asked[key], polled[key])
				break
			}
			next = pair[0] + 1
		}
	}
}

// judgeCommitted demands that a consumer which begins at a committed offset misses no message that nobody has committed.
func (e examination) judgeCommitted(op *load.Operation) {
	listed := load.FromLogText[load.Offsets](op.Output)
	for _, key := range slices.Sorted(maps.Keys(listed)) {
		l := e.log(key)
		if skipped, is := l.between(l.committed+1, listed[key]); is {
			e.fail(op, skipped.op, "listed %d as the committed offset of the log %s, but no client has committed offset %d", listed[key], key, skipped.offset)
		}
	}
}

// judgeOrder demands that the messages which one client sends to a log get rising offsets.
func (e examination) judgeOrder(op *load.Operation, last map[[2]string]sighting) {
	sender, now := [2]string{op.Client, op.Key}, sighting{number(op.Output), number(op.Input), op}
	if before, is := last[sender]; is && now.offset < before.offset {
		e.fail(op, before.op, "gave the message %d the offset %d in the log %s, but the client's previous message has offset %d",
			now.message, now.offset, op.Key, before.offset)
	}
	last[sender] = now
}

// judgeLosses reports the acknowledged messages that no poll has returned, once the final reads are complete.
func (e examination) judgeLosses() {
	history := e.Run.History
	end := slices.IndexFunc(history, func(op load.Operation) bool { return op.Final && op.Kind == load.Assign })
	if end < 0 {
		e.Unknown("the logs were not read in the end")
		return
	}
	var lastKill int64
	for _, f := range e.Run.Faults {
		if f.Kills() {
			lastKill = max(lastKill, f.From)
		}
	}
	unseen := 0
	for _, op := range history {
		if op.Kind != load.Send || op.Outcome != load.OK {
			continue
		}
		e.Judged++
		if last, polled := e.log(op.Key).lastPoll[number(op.Input)]; !polled {
			e.Lose(op, history[end].Call, "%s acknowledged the message %s at offset %s of the log %s, but no poll has returned it",
				check.LastNode(op), op.Input, op.Output, op.Key)
		} else if last < lastKill {
			unseen++
		}
	}
	if unseen > 0 { // the final reads do not wait for messages that have been polled
		e.Unknown("%s %s polled before a node went down at %s, but never again, so %s may be lost",
			plural.Count(unseen, "acknowledged message"), plural.Agree(unseen, "was", "were"), e.Run.Offset(lastKill), plural.Agree(unseen, "it", "they"))
	}
}
