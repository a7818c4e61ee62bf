//go:build linux && amd64

package clock

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"whitewater/internal/instrument/tracer"
)

// tool is the clock inside the tracer.
type tool struct {
	tracer.Idle
	loop   *tracer.Loop
	config Config
	page   *page // nil: the node has the true time, and the tool only resumes waits
	rules  []rule
	kernel kernelVDSO

	programs  map[*tracer.Process]*program // of the processes that follow the clock
	waits     map[*tracer.Thread]*timedWait
	timers    map[descriptor]timer
	alarms    map[alarm]timer
	alarmEnds map[int]int64 // by process: the node's time for which it has last called alarm
	files     fileTimes
	skips     skips
	firstTick *int64 // what times would have returned at the monotonic time 0
	jumps     int
	gaps      []gap
	searched  map[fileVersion]bool // for reads of the counter
	missed    error                // why a program does not follow the clock
}

// program is what a process shares with its forks.
type program struct {
	kernelVDSO, ownVDSO uint64 // their addresses
	ahead               namespace
}

// NewTool returns the tool that serves a [Clock].
func NewTool(loop *tracer.Loop) tracer.Tool {
	return &tool{
		loop: loop, rules: append(fragileRules(longWait), ptraceRules()...), programs: map[*tracer.Process]*program{}, waits: map[*tracer.Thread]*timedWait{},
		timers: map[descriptor]timer{}, alarms: map[alarm]timer{}, alarmEnds: map[int]int64{}, searched: map[fileVersion]bool{},
		files: fileTimes{chosen: map[int64]bool{}, began: kernelNow(realtimeCoarse)},
	}
}

// now returns the time of one of the node's sources, in the tracer's time namespace.
func (o *tool) now(source id) int64 {
	if o.page == nil {
		return kernelNow(source)
	}
	return o.page.setting(source).nodeTime(kernelNow(source))
}

func (o *tool) Request(body []byte, reply func(any, error)) {
	var r request
	var reads Reads
	err := json.Unmarshal(body, &r)
	switch {
	case err != nil:
	case r.Start != nil:
		o.config, o.rules = *r.Start, rules(*r.Start)
		if o.page, err = newPage(o.config.File); err == nil && o.config.Seat.Path != "" {
			err = o.takeSeat(o.config.Seat)
		}
	case r.Skipping != nil:
		err = o.setSkipping(*r.Skipping)
	case r.Jump != 0:
		err = o.jump(r.Jump)
	case r.Rate != 0 && !o.config.Drift:
		err = errors.New("it was not started with a clock that can drift")
	case r.Rate != 0:
		err = o.change(func(_ id, s *setting) { s.drift = driftOf(r.Rate) })
	case r.Reboot:
		o.page.change(func(c id, s *setting) {
			if !c.isWall() {
				s.offset = 0
			}
		})
	case o.missed == nil: // otherwise the fault has reached only a part of the node, which proves nothing
		reads = o.page.wasRead()
	}
	reply(reads, err)
}

// The wall clock stays within these years, as on Linux: nanoseconds since 1970 must fit into 63 bits.
const firstYear, lastYear = 1970, 2200

func (o *tool) jump(by time.Duration) error {
	now := time.Unix(0, o.now(realtime))
	if year := now.Add(by).UTC().Year(); year < firstYear || year > lastYear {
		return fmt.Errorf("it would show the year %d: stay between %d and %d", year, firstYear, lastYear)
	}
	o.jumps++
	return o.change(func(c id, s *setting) {
		if c.isWall() {
			s.offset += int64(by)
		}
	})
}

// change edits the settings, and converts anew the deadlines that the kernel already has.
func (o *tool) change(edit func(id, *setting)) error {
	if o.missed != nil {
		return o.missed
	}
	for t := range o.waits { // first, so that none runs out by the old settings afterwards
		t.Interrupt(nil) // it repeats its call
	}
	stamp := nextStamp()
	o.page.change(edit)
	o.files.eras = append(o.files.eras, era{stamp, o.page.clocks[realtime].load()})
	o.reportGaps()
	o.adaptTimers()
	o.searchCounters()
	return nil
}

func (o *tool) adaptTimers() {
	for a := range o.alarms {
		o.adaptAlarm(a)
	}
	for d := range o.timers {
		o.rearm(d)
	}
}

func (o *tool) Exec(t *tracer.Thread) {
	if o.page == nil {
		o.watchWaits(t)
		return
	}
	p, err := o.install(t)
	if err != nil {
		o.miss(t, err)
		return
	}
	o.programs[t.Process] = p
	o.searchCounter(t.Process)
}

// miss notes why a stopped thread cannot follow the clock, unless the cause is that it was killed.
func (o *tool) miss(t *tracer.Thread, err error) {
	name, _ := os.Readlink(fmt.Sprintf("/proc/%d/exe", t.ID))
	if _, killed := t.Registers(); killed == nil && o.missed == nil {
		o.missed = fmt.Errorf("%s does not follow the clock: %w", cmp.Or(name, "one of its programs"), err)
		o.meet(gap{what: o.missed.Error(), matters: (*tool).isMoved})
	}
}

func (o *tool) Fork(t *tracer.Thread) {
	if o.inherit(t); o.programs[t.Process] == nil {
		return
	}
	if t.Process.Read(o.programs[t.Process].kernelVDSO, make([]byte, 1)) != nil {
		o.miss(t, errors.New("it forbids access to its memory: use --machines on"))
	}
}

func (o *tool) inherit(t *tracer.Thread) {
	if p := o.programs[t.Process.Parent]; p != nil {
		o.programs[t.Process] = p
	}
}

func (o *tool) Exit(t *tracer.Thread) {
	delete(o.waits, t)
	if o.page == nil || len(t.Process.Threads) > 0 {
		return
	}
	for _, other := range o.loop.Threads {
		if other.Process.Parent == t.Process { // a daemon may not have run yet
			o.inherit(other)
		}
	}
	delete(o.programs, t.Process)
	o.forgetAlarms(t.Process.ID)
	for d := range o.timers {
		if d.process == t.Process {
			delete(o.timers, d)
		}
	}
}
