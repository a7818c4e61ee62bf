//go:build linux && amd64

package breakpoint

import (
	"encoding/json"
	"fmt"
	"slices"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

type tool struct {
	tracer.Idle
	loop *tracer.Loop

	programs  map[fileID]*program
	processes map[*tracer.Process][]mapping
	holds     map[int]*hold
	lastHold  int
	covering  bool
}

// NewTool returns the part that runs in a tracer.
func NewTool(l *tracer.Loop) tracer.Tool {
	return &tool{loop: l, programs: map[fileID]*program{}, processes: map[*tracer.Process][]mapping{}, holds: map[int]*hold{}}
}

func (t *tool) Request(body []byte, reply func(any, error)) {
	var r request
	var result any
	err := json.Unmarshal(body, &r)
	switch h := t.holds[r.Hold]; {
	case err != nil:
	case r.Do == opArm:
		result = t.arm(r.Function, r.Nth)
	case r.Do == opAwait && h != nil:
		h.await(reply)
		return
	case r.Do == opRelease && h != nil:
		delete(t.holds, r.Hold)
		h.release()
	case r.Do == opLookUp:
		err = t.lookUp(r.Function)
	case r.Do == opCover:
		t.covering = true
	case r.Do == opCoverage:
		result = t.coverage()
	case r.Do == opBeginSurvey:
		t.beginSurvey()
	case r.Do == opEndSurvey:
		result = t.endSurvey()
	}
	reply(result, err)
}

func (t *tool) Exec(thread *tracer.Thread) {
	p := thread.Process
	if p.Guest {
		return
	}
	if t.processes[p] = nil; t.covering || len(t.holds) > 0 {
		t.scan(p, false)
	}
	for _, m := range t.processes[p] {
		for _, s := range m.program.sites {
			if s.needed() {
				_ = m.write(p, s, true) // fails if the process is ending
			}
		}
	}
}

func (t *tool) Fork(thread *tracer.Thread) {
	p := thread.Process
	if p.Guest {
		return
	}
	inherited, known := t.processes[p.Parent]
	if t.processes[p] = inherited; !known && len(t.programs) > 0 {
		t.scan(p, false)
	}
	for _, h := range t.holds { // it may have been armed after the memory was copied
		h.update()
	}
}

func (t *tool) Exit(thread *tracer.Thread) {
	if len(thread.Process.Threads) == 0 {
		delete(t.processes, thread.Process)
	}
}

// stop is a thread that has met a breakpoint. Its registers are those before the instruction.
type stop struct {
	*tracer.Thread
	registers unix.PtraceRegs
	mapping   mapping
	site      *site
}

// jump makes the thread go on at an offset in its program.
func (s *stop) jump(offset uint64) {
	s.registers.Rip = s.mapping.base + offset
	_ = s.SetRegisters(&s.registers) // fails only if the thread was killed
}

// restore removes the breakpoint from the thread's process.
func (s *stop) restore() {
	if err := s.mapping.write(s.Process, s.site, false); err != nil {
		if _, killed := s.Registers(); killed == nil { // it would hang and be blamed, whereas a crash of the tracer makes the run unknown
			panic(fmt.Sprintf("a process of %s forbids access to its memory: %v", s.site.program.name, err))
		}
	}
}

func (t *tool) Signal(thread *tracer.Thread, signal unix.Signal) bool {
	const fromInstruction = 0x80 // SI_KERNEL
	if signal != unix.SIGTRAP || len(t.programs) == 0 || thread.Process.Guest {
		return false
	}
	if code, _ := thread.SignalCode(); code != fromInstruction {
		return false
	}
	at := t.locate(thread)
	if at == nil { // it may have inherited a breakpoint from a parent that has ended
		t.scan(thread.Process, true)
		if at = t.locate(thread); at == nil {
			return false
		}
	}
	s := at.site
	at.jump(s.Offset)
	if s.watched {
		s.watched, s.reached = false, true
		t.update(s)
	}
	switch {
	case slices.ContainsFunc(slices.Clone(s.holds), func(h *hold) bool { return h.takes(at) }):
	case !s.needed():
		at.restore()
	case s.Place == s.function.Back:
		at.jump(s.function.Entry.Offset)
	default:
		stepOver(at)
	}
	return true
}

// locate returns nil if the breakpoint is the program's own.
func (t *tool) locate(thread *tracer.Thread) *stop {
	r, _ := thread.Registers() // zero if the thread was killed
	for _, m := range slices.Backward(t.processes[thread.Process]) {
		if s := m.program.sites[r.Rip-1-m.base]; s != nil && m.has(r.Rip-1) {
			return &stop{thread, r, m, s}
		}
	}
	return nil
}

// stepOver lets a thread pass a breakpoint that stays, and counts the call. Other threads can pass unseen in that moment.
func stepOver(at *stop) {
	at.restore()
	at.Step(func() {
		_ = at.mapping.write(at.Process, at.site, at.site.needed())            // fails if the process is ending
		if r, err := at.Registers(); err == nil && r.Rip != at.registers.Rip { // otherwise a signal came first
			for _, h := range at.site.holds {
				h.passes--
			}
		}
	})
}
