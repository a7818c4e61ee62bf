package jepsen

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"sort"

	"whitewater/internal/command/jepsen/edn"
)

const maxEntries = 100_000_000

// process is a client. One that goes on after an unknown outcome becomes a new process, because that operation may still be running.
type process struct {
	number  int32
	last    int64 // place of its last completion
	seen    mark  // the latest stamp of all clients when it last had an entry
	running *invocation
}

// invocation is an operation that has not completed.
type invocation struct {
	operation
	f          []byte
	key, value edn.Value
}

// history is what has been read of a file.
type history struct {
	ops      column[operation] // by completion
	texts    texts
	clients  column[textRef] // the names of the processes, by number
	nemesis  nemesis
	clock    clock
	ignored  ignored
	widened  int // invocations that began before their place in the file
	invoking bool
	skewed   bool // the clients have different clocks
	// The lines of the first completion without an invocation, entry without a process, and update that failed by a time-out.
	uninvoked, anonymous, timedOut int
}

// pairing is a history while it is read.
type pairing struct {
	*history
	order     string
	skew      *skew // if it is set, the order is that of the file, and it gets the times
	readings  *readings
	processes map[string]*process
	spare     []*invocation
	entries   int64
	untimed   bool // a completion had no time
	entry     entry
	text      []byte
}

// read gives all operations of the clients to the readings.
func read(ctx context.Context, values *edn.Reader, r *readings, order string, clocks *skew) (*history, error) {
	h := &pairing{history: &history{skewed: clocks != nil}, order: order, skew: clocks, readings: r, processes: map[string]*process{}}
	for ctx.Err() == nil {
		value, line, err := values.Next()
		if errors.Is(err, io.EOF) {
			return h.history, h.finish()
		} else if err != nil {
			return nil, err
		}
		if err := h.add(value, line); err != nil {
			return nil, atLine(line, err)
		}
	}
	return nil, ctx.Err()
}

func atLine(line int, err error) error { return fmt.Errorf("line %d: %w", line, err) }

func (h *pairing) add(v edn.Value, line int) error {
	e := &h.entry
	if err := h.ignored.parse(v, e); err != nil {
		return err
	}
	if e.process.Kind() == edn.Nil && !h.readings.kind.anonymous {
		return fmt.Errorf("%.60q has no process: write a map with type, process, f and value", v.Source())
	}
	if h.entries++; h.entries > maxEntries {
		return fmt.Errorf("the history has more entries than the limit of %d", maxEntries)
	}
	stamp, timed := h.clock.stamp(e.time)
	kind := word(e.kind)
	if h.isNemesis(e, kind) {
		h.nemesis.add(e, stamp)
		return nil
	}
	op := operation{ret: 2 * h.entries, from: stamp, to: stamp, line: int32(line)} // the odd places are for early invocations
	invokes := false
	switch string(kind) {
	case "invoke":
		invokes = true
	case "ok":
		op.ended = endedOK
	case "fail":
		op.ended = endedFail
	case "info":
	default:
		return fmt.Errorf("the type is %.40q: write invoke, ok, fail or info", e.kind.Name())
	}
	p := h.process(e, line)
	op.process = p.number
	if err := h.place(&op, p, invokes, timed); err != nil {
		return err
	}
	if invokes {
		return h.invoke(e, p, op)
	}
	return h.complete(e, p, op)
}

// isNemesis also knows a nemesis of another name, by an action that no client has invoked and that the model does not have.
func (h *pairing) isNemesis(e *entry, kind []byte) bool {
	if e.process.Kind() != edn.Integer && string(word(e.process)) == "nemesis" {
		return true
	}
	if string(kind) != "info" || e.f.Kind() == edn.Nil || h.readings.kind.has(string(word(e.f))) {
		return false
	}
	n, numbered := e.process.Int()
	p := h.processes[string(nameOf(e))]
	return (!numbered || n < 0) && (p == nil || p.running == nil)
}

// nameOf returns the name of the process. Entries without one are paired by their function.
func nameOf(e *entry) []byte {
	if e.process.Kind() == edn.Nil {
		return append([]byte("unnamed-"), word(e.f)...)
	}
	return e.process.Name()
}

func (h *pairing) process(e *entry, line int) *process {
	name := nameOf(e)
	if e.process.Kind() == edn.Nil {
		h.anonymous = cmp.Or(h.anonymous, line)
	}
	p := h.processes[string(name)]
	if p == nil {
		p = &process{number: int32(h.clients.length)}
		h.processes[string(name)] = p
		h.clients.add(h.texts.add(name))
	}
	return p
}

// place puts an entry into the order of the history.
func (h *pairing) place(op *operation, p *process, invokes, timed bool) error {
	op.call = op.ret
	switch {
	case h.skew != nil && timed && op.to > 0:
		h.skew.add(nameOf(&h.entry), op.to, invokes)
	case h.order == byFile || h.skew != nil:
	case h.order == byTime && !timed:
		return errors.New("the entry has no time, which --order time needs: write a number or a date such as 2026-01-02T15:04:05.123Z")
	case h.order == byTime:
		if op.call, op.ret = place(op.to), place(op.to); !invokes && p.running != nil && op.to < p.running.from {
			return fmt.Errorf("the operation ends before its invocation in line %d, so --order time cannot be right", p.running.line)
		}
	case !timed && invokes:
		return h.clock.followIndex(h.entry.index, int(op.line))
	case !timed || op.to == 0 && !invokes: // some programs write 0 for no time
		h.untimed = true
	case invokes && h.untimed && op.from > 0: // no completion will show how far back it is
		return h.clock.follow(mark{op.from, int(op.line)}, h.clock.clients)
	case invokes:
		if op.from > 0 && op.from < h.clock.clients.value {
			h.widen(op, p)
		}
		p.seen = h.clock.clients
		if op.from == 0 {
			return nil
		}
		return h.clock.follow(mark{op.from, int(op.line)}, mark{})
	default:
		err := h.clock.follow(mark{op.to, int(op.line)}, p.seen)
		p.seen = h.clock.clients
		return err
	}
	return nil
}

// widen lets an operation begin before the completions that have a later time. Some programs write an invocation only when they
// write its completion, and the order of such a file would accuse a sound system.
func (h *pairing) widen(op *operation, p *process) {
	i := sort.Search(h.ops.length, func(i int) bool { return h.ops.at(i).to > op.from })
	if i == h.ops.length {
		return
	}
	if op.call = max(h.ops.at(i).ret-1, p.last+1); op.call < h.ops.at(h.ops.length-1).ret {
		h.widened++
	}
}

func (h *pairing) invoke(e *entry, p *process, op operation) error {
	if earlier := p.running; earlier != nil && e.process.Kind() == edn.Nil {
		return fmt.Errorf("the entry has no process, so it cannot be told from the invocation in line %d%s", earlier.line, h.ignored.remark())
	} else if earlier != nil {
		return fmt.Errorf("process %.40q invokes an operation while that of line %d is running: complete that one, or use another process", e.process.Name(), earlier.line)
	}
	if len(h.spare) == 0 {
		h.spare = append(h.spare, &invocation{})
	}
	in := h.spare[len(h.spare)-1]
	h.spare = h.spare[:len(h.spare)-1]
	in.operation, in.f = op, append(in.f[:0], word(e.f)...)
	e.key.CopyTo(&in.key)
	e.value.CopyTo(&in.value)
	p.running, h.invoking = in, true
	return nil
}

func (h *pairing) complete(e *entry, p *process, op operation) error {
	f, w := word(e.f), written{key: e.key, invoked: e.value, completed: e.value, problem: e.problem}
	switch in := p.running; {
	case in == nil:
		op.call, h.uninvoked = min(p.last+1, op.ret), cmp.Or(h.uninvoked, int(op.line))
	case e.f.Kind() != edn.Nil && string(in.f) != "nil" && !bytes.Equal(f, in.f):
		return fmt.Errorf("process %.40q completes %.40q, but invoked %.40q in line %d", nameOf(e), f, in.f, in.line)
	case e.key.Kind() != edn.Nil && in.key.Kind() != edn.Nil && !h.readings.together && !e.key.Equal(in.key):
		h.readings.field.add(in.key)
		return fmt.Errorf("process %.40q completes an operation on key %.40s, but invoked one on key %.40s in line %d", nameOf(e), e.key.Source(), in.key.Source(), in.line)
	default:
		op.call, op.from, op.to, w.invoked = in.call, in.from, max(in.from, op.to), in.value
		if string(in.f) != "nil" {
			f = in.f
		}
		if in.key.Kind() != edn.Nil {
			w.key = in.key
		}
		p.running = nil
		h.spare = append(h.spare, in)
	}
	if p.last = op.ret; op.ended == endedInfo || e.process.Kind() == edn.Nil {
		delete(h.processes, string(nameOf(e)))
	}
	return h.emit(op, f, w)
}

var timeOut = regexp.MustCompile(`(?i)timed?[-_ ]?out|deadline`)

// saysTimeOut spares the pattern most reasons, which are only the numbers of a failed cas.
func saysTimeOut(reason []byte) bool {
	return slices.ContainsFunc(reason, func(c byte) bool { return c == 'e' || c == 'E' }) && timeOut.Match(reason)
}

func (h *pairing) emit(op operation, f []byte, w written) error {
	if string(f) == "nil" {
		f = []byte("txn") // Elle does not need :f
	}
	shown := w.invoked.Source()
	if op.ended == endedOK && (w.completed.Kind() != edn.Nil || h.readings.kind.functions[string(f)].returns()) {
		shown = w.completed.Source()
	}
	h.text = append(append(h.text[:0], f...), ' ')
	if w.key.Kind() != edn.Nil {
		h.text = fmt.Appendf(h.text, "[%.240s %.240s]", w.key.Source(), shown)
	} else {
		h.text = append(h.text, shown[:min(len(shown), maxText)]...)
	}
	if op.ended == endedFail && h.timedOut == 0 && h.readings.kind.functions[string(f)] != reads && saysTimeOut(w.reason().Source()) {
		h.timedOut = int(op.line)
	}
	op.text = h.texts.add(h.text)
	h.ops.add(op)
	if err := h.readings.add(h.ops.at(h.ops.length-1), h.ops.length-1, f, w); err != nil {
		return fmt.Errorf("%.80q does not fit the model: %w%s", h.texts.get(op.text), err, h.ignored.remark())
	}
	return nil
}

// finish ends the operations that never returned.
func (h *pairing) finish() error {
	if h.uninvoked != 0 && h.invoking {
		return atLine(h.uninvoked, errors.New("an operation completes that its process has not invoked"))
	} else if h.uninvoked != 0 && h.anonymous != 0 {
		return atLine(h.anonymous, fmt.Errorf("the entry has no process and the file no invocations, so nothing orders the operations%s", h.ignored.remark()))
	}
	var running []*invocation
	for _, p := range h.processes {
		if p.running != nil {
			running = append(running, p.running)
		}
	}
	slices.SortFunc(running, func(a, b *invocation) int {
		return cmp.Or(cmp.Compare(a.call, b.call), cmp.Compare(a.process, b.process))
	})
	for _, in := range running {
		in.to = h.clock.latest
		if err := h.emit(in.operation, in.f, written{key: in.key, invoked: in.value}); err != nil {
			return atLine(int(in.line), err)
		}
	}
	return nil
}

// text returns the function and the value of an operation.
func (h *history) text(i int) string { return h.texts.get(h.ops.at(i).text) }

// client returns the name of an operation's process.
func (h *history) client(i int) string { return h.texts.get(*h.clients.at(int(h.ops.at(i).process))) }

// describe returns an operation as a line of evidence.
func (h *history) describe(i int) string {
	op := h.ops.at(i)
	return fmt.Sprintf("T%d, line %d: process %.40s, %s, %s", i+1, op.line, h.client(i), op.outcome(), h.text(i))
}
