package cluster

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/cluster/host"
	"whitewater/pkg/harness/record"
)

const (
	// The pause before a restart doubles with each exit, as in Docker. It stays short, because it counts as the system's recovery time.
	firstBackoff, longestBackoff = 100 * time.Millisecond, time.Second
	// settleTime is how long a restarted process must have run before it counts as healthy, and before the pause is short again.
	settleTime = time.Second
)

// supervisor is a [host.Process] that is started again when it exits by itself. It ends when a signal asks for that, or when "again"
// refuses. So faults need not know whether they meet a process or the pause between two.
type supervisor struct {
	start func() (host.Process, error)
	again func(host.End) bool

	life         atomic.Pointer[life]
	ending, done chan struct{}

	mu      sync.Mutex // held during a start, so that no signal misses the new process; guards the fields below, and closing ending
	resumed *sync.Cond
	paused  bool
}

// life is one process of a supervisor.
type life struct {
	host.Process
	began        time.Time
	beganAt      int64 // the same by CLOCK_MONOTONIC; it identifies the process
	restarts     int
	before       string        // how the previous process ended
	lastedBefore time.Duration // from the start of that one
	ready        atomic.Bool
	replaced     chan struct{}
}

// supervise takes over a process that has just been started. Call run to let it act.
func supervise(first host.Process, start func() (host.Process, error), again func(host.End) bool) *supervisor {
	s := &supervisor{start: start, again: again, ending: make(chan struct{}), done: make(chan struct{})}
	s.resumed = sync.NewCond(&s.mu)
	s.life.Store(&life{Process: first, began: time.Now(), beganAt: record.Monotonic(), replaced: make(chan struct{})})
	return s
}

// run returns when the last process has ended.
func (s *supervisor) run() {
	defer close(s.done)
	for backoff := firstBackoff; ; backoff = min(2*backoff, longestBackoff) {
		l := s.life.Load()
		if end := l.End(); isClosed(s.ending) || !s.again(end) {
			return
		}
		if time.Since(l.began) > settleTime {
			backoff = firstBackoff
		}
		for !s.replace(l, backoff) {
			if isClosed(s.ending) {
				return
			}
		}
	}
}

// replace tries to start the next process after a pause, and reports whether it has.
func (s *supervisor) replace(old *life, after time.Duration) bool {
	select {
	case <-time.After(after):
	case <-s.ending:
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.paused && !isClosed(s.ending) {
		s.resumed.Wait()
	}
	if isClosed(s.ending) {
		return false
	}
	p, err := s.start()
	if err != nil {
		return false
	}
	s.life.Store(&life{
		Process: p, began: time.Now(), beganAt: record.Monotonic(), restarts: old.restarts + 1, replaced: make(chan struct{}),
		before: old.End().StartErr("").Error(), lastedBefore: time.Since(old.began),
	})
	close(old.replaced)
	return true
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// meet notes what a signal means for later restarts, and returns the process that must get it.
func (s *supervisor) meet(sig syscall.Signal) *life {
	s.mu.Lock()
	defer s.mu.Unlock()
	if sig == syscall.SIGSTOP || sig == syscall.SIGCONT {
		s.paused = sig == syscall.SIGSTOP
	} else if !isClosed(s.ending) {
		close(s.ending)
	}
	s.resumed.Broadcast()
	return s.life.Load()
}

func (s *supervisor) Signal(sig syscall.Signal) error      { return s.meet(sig).Signal(sig) }
func (s *supervisor) SignalGroup(sig syscall.Signal) error { return s.meet(sig).SignalGroup(sig) }
func (s *supervisor) Exited() <-chan struct{}              { return s.done }
func (s *supervisor) HasExited() bool                      { return isClosed(s.done) }
func (s *supervisor) Pid() int                             { return s.life.Load().Pid() }
func (s *supervisor) Members() []int                       { return s.life.Load().Members() }

func (s *supervisor) Pause(ctx context.Context) error {
	if l := s.meet(syscall.SIGSTOP); !l.HasExited() {
		return l.Pause(ctx)
	}
	return nil
}

func (s *supervisor) PauseAlone(ctx context.Context) error {
	if l := s.meet(syscall.SIGSTOP); !l.HasExited() {
		return l.PauseAlone(ctx)
	}
	return nil
}

func (s *supervisor) Aim() func(syscall.Signal) error {
	aimed := s.life.Load()
	signal := aimed.Aim()
	return func(sig syscall.Signal) error {
		if l := s.meet(sig); l != aimed {
			return l.Signal(sig)
		}
		return signal(sig)
	}
}

func (s *supervisor) Kill() error {
	err := s.meet(syscall.SIGKILL).Kill()
	if err == nil {
		<-s.done
	}
	return err
}

func (s *supervisor) End() host.End {
	<-s.done
	return s.life.Load().End()
}

// AwaitReady waits until a process has printed the ready line and still runs. Unlike that of a single process, it may be called again.
func (s *supervisor) AwaitReady(ctx context.Context) (map[string]string, error) {
	for {
		l := s.life.Load()
		if !l.ready.Load() {
			_, err := l.AwaitReady(ctx)
			if l.ready.Store(err == nil); err != nil && ctx.Err() != nil {
				return nil, err
			}
		}
		if l.ready.Load() && !l.HasExited() {
			return nil, nil
		}
		if err := s.awaitNext(ctx, l); err != nil {
			return nil, err
		}
	}
}

// awaitSettled returns the first process, or a later one that has run for settleTime. If the process may be a job in a loop, an exit with
// code 0 is enough, and nil is returned for it.
func (s *supervisor) awaitSettled(ctx context.Context, mayLoop bool) (*life, error) {
	for {
		l := s.life.Load()
		if l.restarts > 0 {
			select {
			case <-time.After(time.Until(l.began.Add(settleTime))):
			case <-l.Exited():
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
		if !l.HasExited() {
			return l, nil
		}
		if mayLoop && l.End().Code == 0 {
			return nil, nil
		}
		if err := s.awaitNext(ctx, l); err != nil {
			return nil, err
		}
	}
}

func (s *supervisor) awaitNext(ctx context.Context, l *life) error {
	select {
	case <-l.replaced:
		return nil
	case <-s.done:
		return s.End().Err("")
	case <-ctx.Done():
		return ctx.Err()
	}
}

// explain adds the exits of a supervised process to the error of a wait for it.
func explain(p host.Process, err error) error {
	s, supervised := p.(*supervisor)
	if err == nil || !supervised || s.HasExited() || s.life.Load().restarts == 0 {
		return err
	}
	l := s.life.Load()
	return fmt.Errorf("%w; it has been restarted %s, last after %s", err, plural.Count(l.restarts, "time"), l.before)
}

// current returns the latest process of a supervisor, and any other process as it is.
func current(p host.Process) host.Process {
	if watched, ok := p.(*supervisor); ok {
		return watched.life.Load()
	}
	return p
}
