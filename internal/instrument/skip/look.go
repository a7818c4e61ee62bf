package skip

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// node is the programs of one tracer.
type node struct {
	name   string
	clock  Clock
	board  *Board
	offset *atomic.Int64 // in the memory of its programs

	version, edition int64 // of the board, at the last look
	threads          []watched
	processes        []process
	searched         int64 // the processor time of all processes at the last search
	timers           shortTimers
}

// watched is a thread with its open file /proc/…/stat.
type watched struct {
	Thread
	stat int
}

type process struct {
	id, threads int
	used        int64 // processor time when the look began
}

// look returns the next deadline if everything is idle, or if that has come.
//
// It cannot see all threads at once: one that it has seen asleep can be woken by one that then falls asleep. So no process may have used a
// processor during the look. The harness is asked before the threads, because its work ends with waking one.
func (s *Skipper) look() (next int64, _ Obstacle) {
	if o := s.nodes[0].stillWorks(); o.holds() {
		return 0, o
	}
	next = Never
	for i, n := range s.nodes {
		if o := n.begin(); o.holds() {
			s.nodes[0], s.nodes[i] = n, s.nodes[0]
			return 0, o
		}
		next = min(next, n.board.next.Load())
	}
	if next <= s.now() {
		return next, Obstacle{}
	}
	idle, o := s.around.Busy()
	if o.holds() {
		return 0, o
	}
	next = min(next, s.now()+int64(idle))
	for _, test := range []func(*node) Obstacle{(*node).awake, (*node).changed, (*node).unsearched} {
		for i, n := range s.nodes {
			if o := test(n); o.holds() {
				s.nodes[0], s.nodes[i] = n, s.nodes[0] // it probably holds the next look, too
				return 0, o
			}
		}
	}
	return next, s.awaitedTimer()
}

func (n *node) unsettled() Obstacle { return Obstacle{Node: n.name, What: tracerWorks} }

// stillWorks is a quick test of the thread that was awake last.
func (n *node) stillWorks() Obstacle {
	switch {
	case n.board.version.Load()&1 == 0:
		return n.unsettled()
	case len(n.threads) > 0 && n.threads[0].state() == 'R':
		return Obstacle{Node: n.name, process: n.threads[0].Process}
	}
	return Obstacle{}
}

// begin reads the board and the processor times.
func (n *node) begin() Obstacle {
	if n.version = n.board.version.Load(); n.version&1 == 0 || n.board.Search.Load() {
		return n.unsettled()
	}
	if edition := n.board.edition.Load(); edition != n.edition {
		count := n.board.count.Load()
		if count > mostThreads {
			return Obstacle{Node: n.name, What: fmt.Sprintf("more than %d threads ran", mostThreads)}
		}
		if err := n.watch(slices.Clone(n.board.threads[:count])); errors.Is(err, unix.EMFILE) {
			return Obstacle{Node: n.name, What: "more threads ran than `ulimit -n` lets the harness watch"}
		} else if err != nil { // one has ended
			return n.unsettled()
		}
		n.edition = edition
	}
	for i, p := range n.processes {
		n.processes[i].used = processorTime(p.id)
	}
	return Obstacle{}
}

// watch replaces the threads.
func (n *node) watch(threads []Thread) (err error) {
	open, counts := map[Thread]int{}, map[int]int{}
	for _, t := range n.threads {
		open[t.Thread] = t.stat
	}
	for _, t := range threads {
		counts[t.Process]++
	}
	if slices.ContainsFunc(threads, func(t Thread) bool { return t.Halted }) { // if one continues, only the tracer wakes up
		threads = append(threads, n.board.Tracer)
	}
	n.threads, n.processes, n.edition = nil, nil, 0
	for _, t := range threads {
		stat, known := open[t]
		if delete(open, t); !known {
			if stat, err = unix.Open(fmt.Sprintf("/proc/%d/task/%d/stat", t.Process, t.ID), unix.O_RDONLY|unix.O_CLOEXEC, 0); err != nil {
				break
			}
		}
		n.threads = append(n.threads, watched{t, stat})
	}
	for _, stat := range open {
		_ = unix.Close(stat) // only read
	}
	for id, count := range counts {
		n.processes = append(n.processes, process{id: id, threads: count})
	}
	return err
}

// awake finds a thread that runs, or waits for a processor, a disk or the tracer.
func (n *node) awake() Obstacle {
	for i, t := range n.threads {
		switch state := t.state(); {
		case state == 'S', t.Halted && (state == 't' || state == 'T'):
		case state == 'Z' && slices.ContainsFunc(n.processes, func(p process) bool { return p.id == t.ID && p.threads > 1 }): // the others go on
		case t.Thread == n.board.Tracer:
			return n.unsettled()
		default:
			n.threads[0], n.threads[i] = t, n.threads[0]
			return Obstacle{Node: n.name, process: t.Process}
		}
	}
	return Obstacle{}
}

// state returns the letter of proc_pid_stat(5); 0 if the thread has ended.
func (t watched) state() byte {
	var text [64]byte
	n, _ := unix.Pread(t.stat, text[:], 0)
	if at := bytes.LastIndexByte(text[:], ')') + 2; at < n {
		return text[at]
	}
	return 0
}

// changed finds what has run since begin.
func (n *node) changed() Obstacle {
	for _, p := range n.processes {
		if processorTime(p.id) != p.used {
			return Obstacle{Node: n.name, process: p.id}
		}
	}
	if n.board.version.Load() != n.version {
		return n.unsettled()
	}
	return Obstacle{}
}

// unsearched asks for a search if the node may have begun a hidden wait since the last one.
func (n *node) unsearched() Obstacle {
	used := n.used()
	if !n.board.Hides.Load() || used == n.searched {
		return Obstacle{}
	}
	n.searched = used
	n.board.Search.Store(true)
	return n.unsettled()
}

// used returns the processor time of all processes when the look began.
func (n *node) used() (sum int64) {
	for _, p := range n.processes {
		sum += p.used
	}
	return sum
}

// processorTime returns 0 for a process that has ended.
func processorTime(pid int) int64 {
	const scheduled = 2 // CPUCLOCK_SCHED: see clock_getcpuclockid(3)
	return read(int32(^pid<<3 | scheduled))
}

func read(clock int32) int64 {
	var now unix.Timespec
	_ = unix.ClockGettime(clock, &now)
	return now.Nano()
}

// Runs reports whether a process is traced, and has not ended. Only [Surroundings.Busy] may call it.
func (s *Skipper) Runs(pid int) bool {
	return slices.ContainsFunc(s.nodes, func(n *node) bool {
		return slices.ContainsFunc(n.processes, func(p process) bool { return p.id == pid })
	})
}
