//go:build linux && (amd64 || arm64)

package disk

import (
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// FollowSkips tells how much time the programs have skipped. Their changes age by it, too. Call it before the first Start.
func (d *Disk) FollowSkips(skipped func() time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.now, d.skips = func() time.Time { return time.Now().Add(skipped()) }, true
}

// skippedNow returns the true time plus what has been skipped.
func (d *Disk) skippedNow() time.Time {
	if d.owner().skips {
		return d.owner().now()
	}
	return time.Now()
}

// IdleFor returns how much time can be skipped before the disk must answer a call; 0 if it has work. It needs FollowSkips.
func (d *Disk) IdleFor() time.Duration {
	if !d.mu.TryLock() {
		return 0
	}
	defer d.mu.Unlock()
	idle := Forever
	for _, s := range d.sessions {
		idle = min(idle, s.idleFor())
	}
	return idle
}

// openCalls are those that a session has received and not answered.
type openCalls struct {
	receiving atomic.Bool
	byID      sync.Map // of eventWait; only if the disk follows skips
}

// eventWait is a call of io_getevents that sleeps. The zero value is any other call.
type eventWait struct {
	changed <-chan struct{} // of its ring
	due     time.Time       // see skippedNow
	wake    chan struct{}
}

func (s *session) noteOpen(n *notification, w eventWait) {
	if s.disk.owner().skips {
		s.unanswered.byID.Store(n.id, w)
	}
}

// idleFor looks at the stations in the order in which a call passes them.
func (s *session) idleFor() time.Duration {
	if ready, _ := unix.Poll([]unix.PollFd{{Fd: int32(s.listener), Events: unix.POLLIN}}, 0); ready != 0 || s.unanswered.receiving.Load() || s.rings.areBusy() {
		return 0
	}
	idle := Forever
	for id, w := range s.unanswered.byID.Range {
		if s.waits(&notification{id: id.(uint64)}) {
			idle = min(idle, w.(eventWait).left(s.disk.skippedNow()))
		} else {
			s.unanswered.byID.Delete(id)
		}
	}
	return idle
}

// left returns how long the call will still sleep, and wakes it if it is due.
func (w eventWait) left(now time.Time) time.Duration {
	var wake chan<- struct{}
	if !now.Before(w.due) {
		wake = w.wake
	}
	select {
	case <-w.changed:
	case wake <- struct{}{}:
	default:
		return max(0, w.due.Sub(now))
	}
	return 0
}

func (rs *rings) areBusy() (busy bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, r := range rs.all {
		if !r.mu.TryLock() {
			return true
		}
		busy = busy || r.inFlight > 0
		r.mu.Unlock()
	}
	return busy
}
