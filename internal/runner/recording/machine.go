package recording

import (
	"context"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const (
	machineTick = 10 * time.Millisecond
	diskTicks   = 20 // the disk is measured at every such tick
	// leastFreeBytes is the space below which nodes may rightly refuse to work. Some stores reserve files of 64 MiB in advance.
	leastFreeBytes = 256 << 20
	fullBytes      = 4 << 20 // with less, writes may have failed between two measurements
	threadTick     = 500 * time.Millisecond
)

// Gauge measures how well this machine serves a run: how long the harness waits for a processor, and how much space the run's disk has.
// The nodes share both, so a node that is late or refuses a write on a troubled machine proves no bug.
type Gauge struct {
	stop func()

	mu        sync.Mutex // guards the fields below
	measured  runfolder.Machine
	roomy     int64               // until when the disk has always had enough space
	looked    int64               // when the disk was last measured
	short     bool                // it had little space then
	troubles  []runfolder.Trouble // not yet taken
	lost      time.Duration       // by the nodes so far, in waits for a processor
	processes func() []int        // of the nodes; nil: they have not started
}

// watchMachine starts to measure. Waits for a processor are summed over a sliding window of the given length.
func watchMachine(dir string, window time.Duration) *Gauge {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	m := &Gauge{stop: func() {
		cancel()
		done.Wait()
	}}
	m.measureDisk(dir)
	done.Go(func() {
		w := waits{period: window}
		for tick, last := 1, time.Now(); sleep.For(ctx, machineTick) == nil; tick++ {
			now := time.Now()
			w.add(now, now.Sub(last)-machineTick-timerSlack)
			m.mu.Lock()
			m.measured.Waited = w.most
			if end := record.Monotonic(); w.sum >= runfolder.Starvation(window) && now.Sub(last) > machineTick+timerSlack {
				m.add(runfolder.Trouble{Kind: runfolder.HarnessWaited, From: end - int64(max(window, now.Sub(last))), To: end})
			}
			m.mu.Unlock()
			if tick%diskTicks == 0 {
				m.measureDisk(dir)
			}
			last = time.Now()
		}
	})
	done.Go(func() { m.measureNodes(ctx) })
	return m
}

// Follow makes the gauge measure the processes that the function returns, too.
func (m *Gauge) Follow(processes func() []int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.processes = processes
}

// measureNodes records how long the nodes wait for a processor. The scheduler favours threads that mostly sleep, so the harness can be on
// time while a node that computes is many times slower than usual.
func (m *Gauge) measureNodes(ctx context.Context) {
	var before map[string]threadTime
	for from := record.Monotonic(); sleep.For(ctx, threadTick) == nil; {
		m.mu.Lock()
		processes := m.processes
		m.mu.Unlock()
		if processes == nil {
			continue
		}
		after, to := threadTimes(processes()), record.Monotonic()
		if lost := lostToOthers(before, after, time.Duration(to-from)); before != nil && lost >= threadTick/10 {
			m.mu.Lock()
			m.lost += lost
			m.add(runfolder.Trouble{Kind: runfolder.NodesWaited, From: from, To: to, Lost: lost})
			m.mu.Unlock()
		}
		before, from = after, to
	}
}

// add notes a trouble, and joins it with the last one if it continues that. The caller holds mu.
func (m *Gauge) add(t runfolder.Trouble) {
	if n := len(m.troubles) - 1; n >= 0 && m.troubles[n].Kind == t.Kind && t.From <= m.troubles[n].To {
		last := &m.troubles[n]
		last.From, last.To, last.Lost = min(last.From, t.From), t.To, last.Lost+t.Lost
		return
	}
	m.troubles = append(m.troubles, t)
}

// takeTroubles returns the troubles since its last call. A disk that was short is assumed to be so until now.
func (m *Gauge) takeTroubles() []runfolder.Trouble {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.short {
		m.add(runfolder.Trouble{Kind: runfolder.DiskShort, From: m.looked, To: record.Monotonic()})
	}
	taken := m.troubles
	m.troubles = nil
	return taken
}

// LostByNodes returns how long the nodes have waited for a processor so far.
func (m *Gauge) LostByNodes() time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.lost
}

// DiskIsShort reports whether the disk of the run had little space when it was last measured.
func (m *Gauge) DiskIsShort() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.short
}

// timerSlack is how late a timer fires on an idle machine.
const timerSlack = time.Millisecond

func (m *Gauge) measureDisk(dir string) {
	var disk unix.Statfs_t
	if unix.Statfs(dir, &disk) != nil || disk.Blocks == 0 {
		return // some file systems do not tell
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	free, now := disk.Bavail*uint64(disk.Bsize), record.Monotonic()
	if m.short || free < leastFreeBytes {
		m.add(runfolder.Trouble{Kind: runfolder.DiskShort, From: m.looked, To: now})
	}
	if m.looked, m.short = now, free < leastFreeBytes; m.short {
		m.measured.DiskFull = m.measured.DiskFull || free < fullBytes
		m.measured.DiskShort, m.measured.DiskShortFrom = fmt.Sprintf("%d MiB", free>>20), m.roomy
	} else if m.measured.DiskShort == "" {
		m.roomy = record.Monotonic()
	}
}

func (m *Gauge) state() runfolder.Machine {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.measured
}

// waits sums the time spent waiting for a CPU over a sliding window. The sum matters, not the longest wait: a node is scheduled many
// times while it handles one request, so many short waits delay it as much as one long wait.
type waits struct {
	period time.Duration
	recent []wait // waits that ended within the last period
	sum    time.Duration
	most   time.Duration // highest sum so far
}

type wait struct {
	end  time.Time
	took time.Duration
}

func (w *waits) add(end time.Time, took time.Duration) {
	if took <= 0 {
		return
	}
	w.recent = append(w.recent, wait{end, took})
	w.sum += took
	for end.Sub(w.recent[0].end) >= w.period {
		w.sum -= w.recent[0].took
		w.recent = w.recent[1:]
	}
	w.most = max(w.most, w.sum)
}
