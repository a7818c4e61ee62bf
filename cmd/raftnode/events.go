package main

import (
	"context"
	"fmt"
	"io"
	"sync"

	"whitewater/pkg/raft"
)

// events writes Raft's events to the event log, and changes of role, leader and members to stdout.
type events struct {
	log   *raft.EventLog // nil: none
	lines chan string    // for stdout, whose writes end soon even if its reader stalls
	done  chan struct{}  // closed when the last line is written

	mu      sync.Mutex // guards the fields below, and keeps the events in order
	members string     // the members as last printed
}

// newEvents starts the goroutine that writes lines to w. finish stops it.
func newEvents(log *raft.EventLog, w io.Writer) *events {
	e := &events{log: log, lines: make(chan string, 256), done: make(chan struct{})}
	go func() {
		defer close(e.done)
		for line := range e.lines {
			fmt.Fprintln(w, line)
		}
	}()
	return e
}

// Record implements raft.EventSink.
func (e *events) Record(event raft.Event) uint64 {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.print(event)
	if e.log == nil {
		return 0
	}
	return e.log.Record(event)
}

// Await implements raft.EventSink.
func (e *events) Await(ctx context.Context, position uint64) error {
	if e.log == nil {
		return nil
	}
	return e.log.Await(ctx, position)
}

// print writes a line about a change of role, leader or members.
func (e *events) print(event raft.Event) {
	var line string
	switch event.Name {
	case "role":
		line = fmt.Sprintf("term %d: %s, was %s (%s)", event.Term, event.Role, event.OldRole, event.Reason)
	case "leader":
		line = fmt.Sprintf("term %d: leader %s", event.Term, orDash(string(event.Leader)))
	case "configuration":
		now := event.Configuration.String()
		if now == e.members {
			return // only an address or the committed state has changed
		}
		e.members = now
		line = fmt.Sprintf("term %d: members %s", event.Term, orDash(now))
	default:
		return
	}
	e.lines <- line
}

// finish writes the remaining events. Record must not be called after it.
func (e *events) finish() error {
	close(e.lines)
	<-e.done
	if e.log == nil {
		return nil
	}
	return e.log.Close()
}
