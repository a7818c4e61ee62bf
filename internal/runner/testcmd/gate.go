package testcmd

import (
	"context"
	"sync"
	"time"

	"whitewater/internal/runfolder"
)

// gate decides when a command may start beside the others.
type gate struct {
	mu      sync.Mutex    // guards the fields below
	changed chan struct{} // closed at the next change; nil: nobody waits
	paused  bool          // no driver may start
	resting bool          // no command may start
	suite   bool          // the suite runs as load
	closed  bool          // no command may start any more
	drivers int           // that run
	serial  int           // serial drivers that run or wait; they hold back parallel ones, which would otherwise always overlap
}

// change calls f with the lock, and wakes all who wait.
func (g *gate) change(f func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if f(); g.changed != nil {
		close(g.changed)
		g.changed = nil
	}
}

// await calls holds with the lock after each change, until it returns true. It returns false if ctx ends first.
func (g *gate) await(ctx context.Context, holds func() bool) bool {
	for {
		g.mu.Lock()
		if holds() {
			g.mu.Unlock()
			return true
		}
		if g.changed == nil {
			g.changed = make(chan struct{})
		}
		changed := g.changed
		g.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// enter waits until a command of a kind may start. It returns false if it never will; otherwise the caller must call leave.
func (g *gate) enter(ctx context.Context, kind runfolder.CommandKind) (entered bool) {
	serial := kind == runfolder.SerialDriver
	if serial {
		g.change(func() { g.serial++ })
	}
	g.await(ctx, func() bool {
		switch {
		case g.closed || ctx.Err() != nil:
			return true
		case g.resting:
			return false
		case !kind.Drives():
		case g.paused || serial && g.drivers > 0 || !serial && g.serial > 0:
			return false
		default:
			g.drivers++
		}
		entered = true
		return true
	})
	if serial && !entered {
		g.change(func() { g.serial-- })
	}
	return entered
}

func (g *gate) leave(kind runfolder.CommandKind) {
	g.change(func() {
		if kind.Drives() {
			g.drivers--
		}
		if kind == runfolder.SerialDriver {
			g.serial--
		}
	})
}

func (g *gate) close() { g.change(func() { g.closed = true }) }

func (g *gate) isClosed() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.closed
}

// sleep returns after d, or as soon as the gate is closed.
func (g *gate) sleep(ctx context.Context, d time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, d)
	defer cancel()
	g.await(ctx, func() bool { return g.closed })
}
