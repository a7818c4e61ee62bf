//go:build linux && amd64

package breakpoint

import (
	"encoding/binary"
	"slices"
	"time"

	"whitewater/internal/instrument/symbols"
	"whitewater/internal/instrument/tracer"
)

// turn is how long the thread of a held goroutine stays stopped at a time.
const turn = 4 * time.Millisecond

// hold is a failpoint at a function.
//
// A stopped thread of Go would stop all others at the next garbage collection. So a goroutine is sent through its function's call of the
// scheduler again and again, as if it were preempted, and is caught on its way back. A function without that call keeps its breakpoint, and
// its thread runs just long enough to get the runtime's signal for preemption. All goroutines that enter such a function are held.
type hold struct {
	tool   *tool
	name   string
	passes int // calls that are still let through
	sites  []*site

	hit     *stop
	stopped map[*tracer.Thread]bool
	replies []func(any, error)
}

func (t *tool) arm(name string, nth int) int {
	h := &hold{tool: t, name: name, passes: nth - 1, stopped: map[*tracer.Thread]bool{}}
	t.lastHold++
	t.holds[t.lastHold] = h
	for _, p := range t.programs {
		h.aim(p)
	}
	found := false
	for p := range t.processes {
		if len(t.processes[p]) == 0 {
			t.scan(p, false)
		}
		for _, m := range t.processes[p] {
			found = found || !m.library && slices.ContainsFunc(h.sites, func(s *site) bool { return s.program == m.program })
		}
	}
	for p := range t.processes {
		if !found {
			t.scan(p, true)
		}
	}
	h.update()
	return t.lastHold
}

// aim adds the functions of a program that have the hold's name.
func (h *hold) aim(p *program) {
	if h.hit != nil {
		return
	}
	for _, f := range symbols.Named(p.functions, h.name) {
		h.add(p.site(f, f.Entry))
	}
}

func (h *hold) add(s *site) {
	if !slices.Contains(h.sites, s) {
		h.sites, s.holds = append(h.sites, s), append(s.holds, h)
	}
}

func (h *hold) update() {
	for _, s := range h.sites {
		h.tool.update(s)
	}
}

// clear removes the hold's breakpoints.
func (h *hold) clear() {
	for _, s := range h.sites {
		s.holds = slices.DeleteFunc(s.holds, func(other *hold) bool { return other == h })
	}
	h.update()
	h.sites = nil
}

// takes holds a thread, if it is the right one.
func (h *hold) takes(at *stop) bool {
	f := at.site.function
	switch {
	case h.hit == nil && h.passes > 0:
		return false
	case h.hit == nil:
		h.spring(at)
	case len(h.hit.Process.Threads) == 0: // the next process must run at full speed
		h.clear()
		return false
	case at.Process != h.hit.Process || f.Yield != 0 && at.registers.R14 != h.hit.registers.R14: // R14 points to the goroutine
		return false
	}
	at.jump(f.Entry.Offset)
	at.Hold()
	if h.stopped[at.Thread] = true; f.Go {
		h.tool.loop.After(turn, func() { h.yield(at) })
	}
	return true
}

func (h *hold) spring(at *stop) {
	h.hit = at
	h.clear()
	if f := at.site.function; f.Yield != 0 {
		h.add(at.site.program.site(f, f.Back))
	} else if f.Go {
		h.add(at.site)
	}
	h.update()
	h.answer(at.site.function.Name)
}

// yield lets Go's runtime have a held goroutine's thread.
func (h *hold) yield(at *stop) {
	const guardField, preempt = 16, 1<<64 - 1314 // g.stackguard0 and stackPreempt
	if !h.stopped[at.Thread] {
		return
	}
	if f := at.site.function; f.Yield != 0 {
		if at.Process.Write(at.registers.R14+guardField, binary.LittleEndian.AppendUint64(nil, preempt)) != nil {
			return // the process has ended
		}
		at.jump(f.Yield)
	}
	delete(h.stopped, at.Thread)
	at.Release()
}

func (h *hold) await(reply func(any, error)) {
	if h.replies = append(h.replies, reply); h.hit != nil {
		h.answer(h.hit.site.function.Name)
	}
}

func (h *hold) answer(function string) {
	for _, reply := range h.replies {
		reply(function, nil)
	}
	h.replies = nil
}

func (h *hold) release() {
	h.clear()
	for thread := range h.stopped {
		thread.Release()
	}
	clear(h.stopped)
	h.answer("")
}
