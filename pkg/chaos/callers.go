package chaos

import (
	"context"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/process"
)

// registrationTime is how long the proxy waits for a new process to be registered as a source, counted from the start of the process. The
// process's connections wait during this time. This is needed because a harness learns the PID of a node only after starting it.
const registrationTime = time.Second

// callers finds out which source has opened a connection.
type callers struct {
	finder  process.Finder
	sources atomic.Pointer[sourceTable]
}

// sourceTable is an immutable snapshot of the registered sources.
type sourceTable struct {
	process.Table
	replaced chan struct{} // closed when there is a newer table
}

func newCallers() *callers {
	c := &callers{}
	c.sources.Store(&sourceTable{replaced: make(chan struct{})})
	return c
}

func (c *callers) set(t process.Table) {
	close(c.sources.Swap(&sourceTable{t, make(chan struct{})}).replaced)
}

func (c *callers) sourceOf(p process.Process) (name string, ok bool) {
	return c.sources.Load().NameOf(p)
}

// caller describes the process that opened a connection.
type caller struct {
	process process.Process // zero: not found
	err     error           // why it was not found
	source  string          // "": the process is not a source
}

// identify finds the process that opened a connection.
func (c *callers) identify(client *net.TCPConn) caller {
	p, err := c.finder.Caller(client.RemoteAddr().(*net.TCPAddr).AddrPort(), client.LocalAddr().(*net.TCPAddr).AddrPort())
	if err != nil {
		return caller{err: err}
	}
	name, _ := c.sourceOf(p)
	return caller{process: p, source: name}
}

// mayBecomeSource reports whether the process has started so recently that its registration as a source might still arrive.
func (w caller) mayBecomeSource() bool {
	return w.source == "" && w.err == nil && w.process.Age() < registrationTime
}

// awaitSource returns a function that waits until the process is a source, or too old to become one, and then runs the callback.
func (c *callers) awaitSource(who caller, then func(caller)) func(context.Context) {
	return func(ctx context.Context) {
		for ctx.Err() == nil {
			sources := c.sources.Load()
			if who.source, _ = sources.NameOf(who.process); !who.mayBecomeSource() {
				break
			}
			select {
			case <-sources.replaced:
			case <-time.After(registrationTime - who.process.Age()):
			case <-ctx.Done():
			}
		}
		then(who)
	}
}

// shown returns the process in the form used by events and by the list of connections.
func (w caller) shown() *event.Caller {
	if w.err != nil {
		return nil
	}
	return &event.Caller{PID: w.process.PID, Command: w.process.Command}
}

// String says why the caller has no link.
func (w caller) String() string {
	switch {
	case w.err != nil:
		return w.err.Error()
	case w.source != "":
		return fmt.Sprintf("no link at this address has source %q", w.source)
	}
	return fmt.Sprintf("process %d (%s) is not a source: PUT /sources/NAME makes it one", w.process.PID, w.process.Command)
}
