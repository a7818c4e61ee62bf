package maelstrom

import (
	"fmt"
	"io"
	"strconv"
	"sync"

	"whitewater/pkg/harness/record"
)

// The events of a program.
const (
	sent     = "sent"
	received = "received"
)

// logBuffer is how much a log gathers before it writes.
const logBuffer = 32 << 10

// messageLog records the messages of one program as lines of JSON, with CLOCK_MONOTONIC nanoseconds under "mono".
type messageLog struct {
	to         io.Writer // nil: nothing is recorded
	unbuffered bool      // for a process that may be killed

	mu    sync.Mutex // guards the fields below
	lines []byte
	err   error
}

func (l *messageLog) note(event string, m Message) error {
	if l.to == nil {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines = strconv.AppendInt(append(l.lines, `{"mono":`...), record.Monotonic(), 10)
	l.lines = m.appendFields(append(l.lines, `,"event":"`+event+`",`...))
	if l.unbuffered || len(l.lines) >= logBuffer {
		l.flushLocked()
	}
	return l.err
}

func (l *messageLog) flush() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.flushLocked()
	return l.err
}

func (l *messageLog) flushLocked() {
	if _, err := l.to.Write(l.lines); err != nil {
		l.err = fmt.Errorf("record its messages: %w", err)
	}
	l.lines = l.lines[:0]
}
