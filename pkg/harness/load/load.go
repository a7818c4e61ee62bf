package load

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/sleep"
	"whitewater/pkg/harness/record"
)

// Load is a set of running clients.
type Load struct {
	options   Options
	endpoints Endpoints
	stop      context.CancelFunc
	wg        sync.WaitGroup
	nextID    atomic.Int64
	renewals  atomic.Int64 // calls of RenewKeys
	journal   journal
	pace      Pace

	mu      sync.Mutex    // guards resumed, busy, quiet, pinned
	resumed chan struct{} // closed while operations may begin
	busy    int           // operations in flight
	quiet   chan struct{} // closed and replaced when busy becomes 0
	pinned  pin
}

// pin restricts the clients numbered 1 to pin.clients to one node.
type pin struct {
	node      string
	clients   int
	readsOnly bool
}

// Start executes the setup of the workload, and starts the clients. They run until Stop or the end of the context.
func Start(ctx context.Context, options Options, endpoints Endpoints) (*Load, error) {
	if err := options.Validate(); err != nil {
		return nil, err
	}
	options = options.withDefaults()
	if options.Workload == nil {
		options.Workload = options.defaultWorkload()
	}
	if options.Data != (Data{}) {
		options.padding = newPadding(options)
	}
	ctx, stop := context.WithCancel(ctx)
	l := &Load{
		options:   options,
		endpoints: endpoints,
		stop:      stop,
		journal:   newJournal(options),
		pace:      Pace{burst: make(chan struct{})},
		resumed:   make(chan struct{}),
		quiet:     make(chan struct{}),
	}
	if err := l.setUp(ctx); err != nil {
		stop()
		return nil, err
	}
	if !options.Paused {
		close(l.resumed)
	}
	begin := record.Monotonic()
	for number := range options.Clients {
		c := newClient(options, endpoints, number+1)
		g := options.Workload.Generator(Client{Number: c.number, Rand: clientRand(options.Seed, c.number, "steps"), Options: options})
		l.wg.Go(func() {
			defer c.close()
			l.drive(ctx, c, g, begin)
		})
	}
	return l, nil
}

// drive runs one client.
func (l *Load) drive(ctx context.Context, c *client, g Generator, begin int64) {
	learner, learns := g.(Learner)
	home, reader, preload := "", l.options.onlyReads(c.number), l.options.preloadOf(c.number)
	if l.options.Workload.Sessions || l.options.LikeJepsen || reader {
		home = c.home()
	}
	for n := 0; ; n++ {
		due := l.due(c, max(0, n-preload), begin)
		if !l.pace.await(ctx, time.Duration(due-record.Monotonic())) || !l.enter(ctx) {
			return
		}
		if life := l.options.OpsPerClient; life > 0 && n > 0 && n%life == 0 {
			c.startAnew()
			c.leader = ""
		}
		p := l.pinOf(c)
		c.pinned = cmp.Or(p.node, home)
		turn := Turn{ID: l.newID(), Client: c.name, ReadsOnly: p.readsOnly || reader}
		if m, isMixed := g.(*mixed); isMixed {
			m.moveTo(int(l.renewals.Load()))
		}
		op := g.Next(turn)
		op.ID = turn.ID
		if op = c.do(ctx, op); learns {
			learner.Learn(op)
		}
		if l.options.Rate > 0 {
			op.Intended = min(due, op.Call)
		}
		if len(op.Attempts) > 0 || ctx.Err() == nil { // otherwise nothing was sent
			l.journal.add(op)
		}
		l.pace.observe(op)
		l.leave()
	}
}

// RenewKeys makes the clients of [Mixed] go on with new keys. The final reads then find the old keys as they are now.
func (l *Load) RenewKeys() { l.renewals.Add(1) }

func (l *Load) newID() int { return int(l.nextID.Add(1)) }

// due returns when the client's n-th operation begins. With Options.Rate, operations follow a fixed schedule. Otherwise each begins after a
// random pause whose mean is Options.Think. Times are CLOCK_MONOTONIC nanoseconds.
func (l *Load) due(c *client, n int, begin int64) int64 {
	if l.options.Rate > 0 {
		place := float64(n*l.options.Clients+c.number-1) / l.options.Rate
		if l.options.LikeJepsen {
			place = (float64(n) + c.rand.Float64()) * float64(l.options.Clients) / l.options.Rate
		}
		return begin + int64(time.Duration(place*float64(time.Second)).Truncate(l.options.Bursts))
	}
	if l.options.Think == 0 {
		return record.Monotonic()
	}
	return record.Monotonic() + c.rand.Int64N(2*int64(l.options.Think))
}

// enter waits while the load is paused and then counts an operation as in flight. It returns false if the context ends.
func (l *Load) enter(ctx context.Context) bool {
	for {
		l.mu.Lock()
		resumed := l.resumed
		select {
		case <-resumed:
			if l.pace.admit() {
				l.busy++
				l.mu.Unlock()
				return true
			}
			l.mu.Unlock()
			if sleep.For(ctx, trickleGap/2+rand.N(trickleGap)) != nil { // at random, so that all clients get turns
				return false
			}
		default:
			l.mu.Unlock()
		}
		select {
		case <-resumed:
		case <-ctx.Done():
			return false
		}
	}
}

func (l *Load) leave() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.busy--
	if l.busy == 0 {
		close(l.quiet)
		l.quiet = make(chan struct{})
	}
}

// Stop ends the clients and waits for them. Operations in flight become unknown. It may be called more than once.
func (l *Load) Stop() {
	l.stop()
	l.wg.Wait()
}

// Pause prevents new operations. Those in flight continue.
func (l *Load) Pause() {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.resumed:
		l.resumed = make(chan struct{})
	default: // already paused
	}
}

// Resume ends a pause.
func (l *Load) Resume() {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.resumed: // not paused
	default:
		close(l.resumed)
	}
}

// Paused reports whether new operations have to wait for Resume.
func (l *Load) Paused() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.resumed:
		return false
	default:
		return true
	}
}

// Drain waits until no operation is in flight. It must be called after Pause.
func (l *Load) Drain(ctx context.Context) error {
	l.mu.Lock()
	busy, quiet := l.busy, l.quiet
	l.mu.Unlock()
	if busy == 0 {
		return nil
	}
	select {
	case <-quiet:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("wait for %s in flight: %w", plural.Count(busy, "operation"), ctx.Err())
	}
}

// Pin makes the first n clients call only one node, without following redirects, from their next operation on. With
// readsOnly they only read. So a scenario can read from an old leader that is cut off.
func (l *Load) Pin(node string, n int, readsOnly bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pinned = pin{node: node, clients: n, readsOnly: readsOnly}
}

// Unpin ends the effect of Pin.
func (l *Load) Unpin() { l.Pin("", 0, false) }

func (l *Load) pinOf(c *client) pin {
	l.mu.Lock()
	defer l.mu.Unlock()
	if c.number > l.pinned.clients {
		return pin{}
	}
	return l.pinned
}

// History returns the finished operations, ordered by Call. See Options.Forget.
func (l *Load) History() []Operation {
	history := l.journal.all()
	if l.options.Forget && l.options.Recall != nil {
		history = l.options.Recall()
	}
	slices.SortStableFunc(history, func(a, b Operation) int { return cmp.Compare(a.Call, b.Call) })
	return history
}

// Stats returns the number of finished operations.
func (l *Load) Stats() Stats { return l.journal.stats() }

// AwaitOK waits for n more operations to succeed.
func (l *Load) AwaitOK(ctx context.Context, n int) error { return l.journal.awaitOK(ctx, n) }

// Err returns the first error in writing to Options.Record, or nil.
func (l *Load) Err() error { return l.journal.failure() }
