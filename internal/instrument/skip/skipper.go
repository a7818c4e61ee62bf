package skip

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	"whitewater/internal/base/monotonic"
)

// Clock is that of a node.
type Clock interface {
	// File returns the file in whose first eight bytes the programs read the offset.
	File() string
	// SetSkipping tells the tracer that a skip begins or has ended.
	SetSkipping(bool) error
}

// Surroundings are all that the programs can wait for, besides each other.
type Surroundings interface {
	// Busy returns work that is under way, and that will wake a program; or else how long there will be none.
	Busy() (idle time.Duration, _ Obstacle)
	// Strands reports whether a connection may have another fate than Alive.
	Strands() bool
	// Fate says what becomes of the segments of a TCP socket.
	Fate(local, remote netip.AddrPort) Fate
}

// Fate is what becomes of a segment.
type Fate int

// The fates.
const (
	Alive  Fate = iota // its peer answers
	Silent             // nothing answers
	Gone               // a reset answers
)

// Skipper moves the offset of one run. Several goroutines may use it.
type Skipper struct {
	around  Surroundings
	trueNow func() int64
	memory  *os.File
	ledger  *Ledger
	seats   atomic.Int64
	offset  atomic.Int64

	mu        sync.Mutex // held during a skip; guards the rest
	nodes     []*node
	stranded  map[string]stranding // by the name and the progress of a socket
	stopLater func() bool          // stops the timer of expireLater
}

// stranding is a connection whose peer is lost.
type stranding struct {
	process    int
	heard      int64 // the true time of its peer's last answer
	since, due int64
	ends       int64 // at the latest; 0: it is not due
}

// New returns a skipper without nodes. The caller must close the skipper.
func New(around Surroundings) (*Skipper, error) {
	memory, err := newMemory()
	if err != nil {
		return nil, err
	}
	s := &Skipper{around: around, trueNow: monotonic.NewClock(), memory: memory, stopLater: func() bool { return false }}
	if err = memory.Truncate(int64(unsafe.Sizeof(*s.ledger))); err == nil {
		s.ledger, err = mapFile[Ledger](s.path())
	}
	if err != nil {
		return nil, errors.Join(err, memory.Close())
	}
	return s, nil
}

func (s *Skipper) path() string { return fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), s.memory.Fd()) }

// Join adds a node whose programs have not started yet. "start" makes its clock.
func (s *Skipper) Join(name string, start func(Seat) (Clock, error)) error {
	seat := Seat{s.path(), int(s.seats.Add(1)) - 1}
	if seat.Board >= mostBoards {
		return fmt.Errorf("at most %d nodes can skip time", mostBoards)
	}
	clock, err := start(seat)
	if err != nil {
		return err
	}
	offset, err := mapFile[atomic.Int64](clock.File())
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	offset.Store(s.offset.Load())
	s.nodes = append(s.nodes, &node{name: name, clock: clock, board: &s.ledger.boards[seat.Board], offset: offset})
	return nil
}

// Offset returns how much has been skipped.
func (s *Skipper) Offset() time.Duration { return time.Duration(s.offset.Load()) }

func (s *Skipper) now() int64 { return s.trueNow() + s.offset.Load() }

// Skip returns when a time has passed for the programs. "stride" is the shortest jump: timers fire up to that much late.
// It gives up after "patience": see [Patience]. An error is that of the context, or a [*StuckError].
func (s *Skipper) Skip(ctx context.Context, length, stride, patience time.Duration) (err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err = s.announce(true); err == nil {
		err = s.jumpThrough(ctx, length, stride, patience)
	}
	s.expireLater()
	return cmp.Or(err, s.announce(false))
}

func (s *Skipper) announce(skipping bool) (first error) {
	for _, n := range s.nodes {
		n.searched, n.timers = 0, shortTimers{}
		if err := errors.Join(n.watch(nil), n.clock.SetSkipping(skipping)); err != nil && first == nil {
			first = &StuckError{n.name, err.Error()}
		}
	}
	return first
}

const (
	// The pause between two looks grows while something works.
	firstPause, longestPause = 50 * time.Microsecond, 2 * time.Millisecond
	// usualWork is about how long a tracer and its program need for a tick.
	usualWork = 150 * time.Microsecond
	// longJump needs a second look, for the kernel's own work on a packet or a signal.
	longJump = 150 * time.Millisecond
	// shortWait is no tick that a stride may merge, but a part of some work, as when a thread backs off from a lock.
	shortWait = time.Millisecond
)

func (s *Skipper) jumpThrough(ctx context.Context, length, stride, patience time.Duration) (err error) {
	began := s.now()
	end, sweep, ending := began+int64(length), began, began
	p := progress{patience: patience, since: time.Now(), offset: s.Offset(), held: map[Obstacle]time.Duration{}}
	for pause, looks := firstPause, 0; err == nil && s.now() < max(end, ending); err = cmp.Or(err, ctx.Err(), p.check(s.Offset(), time.Duration(end-s.now()))) {
		next, held := s.look()
		now := s.now()
		if next-now >= int64(shortWait) {
			next = max(next, now+int64(stride))
		}
		until := end
		if !held.holds() && s.around.Strands() {
			until = min(end, sweep)
		} else if !held.holds() {
			clear(s.stranded)
		}
		switch by := time.Duration(min(next, until) - now); {
		case held.holds() || next <= now:
			p.held[cmp.Or(held, s.wakeDue(), s.nodes[0].unsettled())] += pause
			nap(pause)
			pause, looks = min(pause+pause/4, longestPause), 0
		case until <= now:
			if ending, err = s.expireSockets(end); now < ending {
				nap(longestPause)
				p.excuse(time.Duration(s.now() - now))
			} else {
				sweep = now + max(int64(time.Second), min(now-began, end-now)/16)
			}
			looks = 0
		case by > longJump && looks == 0:
			looks++
			nap(firstPause)
		default:
			if err = s.jump(by); s.wakeDue().holds() {
				pause, looks = firstPause, 0
				nap(usualWork)
			}
			if err == nil && s.now() >= end && s.around.Strands() {
				ending, err = s.expireSockets(end)
			}
		}
	}
	return err
}

// stampLag is how much older than it is a new file may look. The kernel stamps files with the time of its last tick.
const stampLag = time.Second

func (s *Skipper) jump(by time.Duration) error {
	offset := s.offset.Load() + max(0, int64(by))
	if !s.ledger.add(jump{time.Now().UnixNano(), offset}) {
		return &StuckError{s.nodes[0].name, fmt.Sprintf("a run can make at most %d jumps; a stride needs fewer", mostJumps)}
	}
	s.offset.Store(offset)
	for _, n := range s.nodes {
		n.offset.Store(offset)
	}
	const mostNaps = 50 // the host's clock may have been set back
	for i := 0; i < mostNaps && offset-s.ledger.OffsetAt(lastTick()) > int64(stampLag); i++ {
		nap(time.Millisecond)
	}
	return nil
}

// wakeDue wakes the tracers that have work, and returns one of them.
func (s *Skipper) wakeDue() (woken Obstacle) {
	now := s.now()
	for i, n := range s.nodes {
		if n.board.version.Load()&1 == 1 && (n.board.next.Load() <= now || n.board.Search.Load()) {
			n.board.wake()
			woken, s.nodes[0], s.nodes[i] = n.unsettled(), n, s.nodes[0]
		}
	}
	return woken
}

// Close frees the memory. The programs keep their offset.
func (s *Skipper) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopLater()
	s.stranded = nil // the timer may have fired
	errs := []error{unmap(s.ledger), s.memory.Close()}
	for _, n := range s.nodes {
		errs = append(errs, unmap(n.offset))
	}
	return errors.Join(errs...)
}
