package raft

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/pkg/raft/protocol"
)

// EventLog is an EventSink that appends one JSON object per event to a file (docs/raftnode/metrics.md). After Await, an event survives
// the end of the process, but not a loss of power.
type EventLog struct {
	node        protocol.NodeID
	incarnation string
	file        io.WriteCloser
	clock       func() int64

	mu      sync.Mutex // guards all below
	changed *sync.Cond
	lines   []byte // not yet written
	seq     uint64 // sequence number of the last event recorded
	written uint64 // sequence number of the last event in the file
	err     error
	closing bool
	done    chan struct{} // closed when the writer has ended
}

// OpenEventLog appends to the file at path and creates it if necessary. incarnation names this run of the process. The
// sequence numbers of an incarnation start at 1.
func OpenEventLog(path string, node protocol.NodeID, incarnation string) (*EventLog, error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return nil, fmt.Errorf("open event log: %w", err)
	}
	return NewEventLog(file, node, incarnation), nil
}

// NewEventLog is like OpenEventLog for any destination. Each write has whole lines. The replica waits for it, and stops if it fails.
func NewEventLog(file io.WriteCloser, node protocol.NodeID, incarnation string) *EventLog {
	l := &EventLog{node: node, incarnation: incarnation, file: file, clock: monotonic, done: make(chan struct{})}
	l.changed = sync.NewCond(&l.mu)
	go l.write()
	return l
}

// monotonic returns CLOCK_MONOTONIC in nanoseconds, which all processes of a machine share.
func monotonic() int64 {
	var now unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &now); err != nil {
		return time.Now().UnixNano() // not expected: Linux always has CLOCK_MONOTONIC
	}
	return now.Nano()
}

// Record implements EventSink.
func (l *EventLog) Record(e Event) uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.seq++
	line, err := json.Marshal(l.line(e))
	if err != nil {
		l.fail(fmt.Errorf("encode event %s: %w", e.Name, err))
	}
	l.lines = append(append(l.lines, line...), '\n')
	l.changed.Broadcast()
	return l.seq
}

// Await implements EventSink.
func (l *EventLog) Await(ctx context.Context, position uint64) error {
	stop := context.AfterFunc(ctx, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.changed.Broadcast()
	})
	defer stop()
	l.mu.Lock()
	defer l.mu.Unlock()
	for l.written < position && l.err == nil && ctx.Err() == nil {
		l.changed.Wait()
	}
	if l.written >= position {
		return nil
	}
	if l.err != nil {
		return l.err
	}
	return ctx.Err()
}

// Close writes the remaining events and closes the file.
func (l *EventLog) Close() error {
	l.mu.Lock()
	l.closing = true
	l.changed.Broadcast()
	l.mu.Unlock()
	<-l.done
	if err := l.file.Close(); err != nil && l.err == nil {
		return fmt.Errorf("close event log: %w", err)
	}
	return l.err
}

// write runs in the only goroutine that writes. It writes all waiting lines with one call.
func (l *EventLog) write() {
	defer close(l.done)
	l.mu.Lock()
	defer l.mu.Unlock()
	for {
		for len(l.lines) == 0 && !l.closing {
			l.changed.Wait()
		}
		if len(l.lines) == 0 || l.err != nil {
			return
		}
		lines, last := l.lines, l.seq
		l.lines = nil
		l.mu.Unlock()
		_, err := l.file.Write(lines)
		l.mu.Lock()
		if err != nil {
			l.fail(fmt.Errorf("write event log: %w", err))
			return
		}
		l.written = last
		l.changed.Broadcast()
	}
}

func (l *EventLog) fail(err error) {
	if l.err == nil {
		l.err = err
	}
	l.changed.Broadcast()
}

// line is the format of one event in the file.
type line struct {
	Seq         uint64          `json:"seq"`
	Incarnation string          `json:"inc"`
	Mono        int64           `json:"mono"`
	Node        protocol.NodeID `json:"node"`
	Term        protocol.Term   `json:"term"`
	Event       string          `json:"event"`

	VotedFor  protocol.NodeID `json:"voted_for,omitempty"`
	LastTerm  protocol.Term   `json:"last_term,omitempty"`
	Role      string          `json:"role,omitempty"`
	From      any             `json:"from,omitempty"` // truncate: an index; role: the old role
	Reason    string          `json:"reason,omitempty"`
	Leader    protocol.NodeID `json:"leader,omitempty"`
	Candidate protocol.NodeID `json:"candidate,omitempty"`
	Granted   bool            `json:"granted,omitempty"`
	First     protocol.Index  `json:"first,omitempty"`
	Last      protocol.Index  `json:"last,omitempty"`
	Entries   [][2]uint64     `json:"entries,omitempty"` // term and checksum of each
	Durable   bool            `json:"durable,omitempty"`

	*configurationLine // set only for a configuration event
}

// configurationLine has the additional fields of a configuration event.
type configurationLine struct {
	Index     protocol.Index `json:"index"` // index of the entry or snapshot with the configuration; 0: the cluster started with it
	Committed bool           `json:"committed"`
	Joint     bool           `json:"joint"`
	Members   []memberLine   `json:"members"`
}

type memberLine struct {
	ID       protocol.NodeID   `json:"id"`
	Suffrage protocol.Suffrage `json:"suffrage"`
}

func (l *EventLog) line(e Event) line {
	out := line{
		Seq: l.seq, Incarnation: l.incarnation, Mono: l.clock(), Node: l.node, Term: e.Term, Event: e.Name,
		VotedFor: e.VotedFor, LastTerm: e.LastTerm, Role: e.Role, Reason: e.Reason, Leader: e.Leader,
		Candidate: e.Candidate, Granted: e.Candidate != "", First: e.First, Last: e.Last, Durable: e.Durable,
	}
	if e.Configuration != nil {
		out.Last, out.Durable = 0, false
		out.configurationLine = &configurationLine{Index: e.Last, Committed: e.Durable, Joint: e.Configuration.Joint, Members: []memberLine{}}
		for _, m := range e.Configuration.Members {
			out.Members = append(out.Members, memberLine{m.ID, m.Suffrage})
		}
	}
	switch {
	case e.OldRole != "":
		out.From = e.OldRole
	case e.From != 0:
		out.From = e.From
	}
	for _, entry := range e.Entries {
		out.Entries = append(out.Entries, [2]uint64{uint64(entry.Term), uint64(entry.Checksum())})
	}
	return out
}
