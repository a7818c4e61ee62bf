package maelstrom

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"whitewater/pkg/harness/record"
)

// stopTime is how long a program may take to end after SIGTERM.
const stopTime = 2 * time.Second

var errEnded = errors.New("it ended")

// program is the user's program.
type program struct {
	name   string
	cmd    *exec.Cmd
	stop   context.CancelFunc // ends it with SIGTERM
	stdin  io.WriteCloser
	out    reader
	in     chan Message // messages that wait to be written to stdin
	stderr *lastLine
	notes  *record.Writer
}

// The events of a program.
const (
	sent     = "sent"
	received = "received"
)

// note records a message of the program.
func (p *program) note(event string, m Message) error {
	err := p.notes.Write(struct {
		Mono  int64  `json:"mono"` // CLOCK_MONOTONIC nanoseconds
		Event string `json:"event"`
		Message
	}{record.Monotonic(), event, m})
	if err != nil {
		return fmt.Errorf("record its messages: %w", err)
	}
	return nil
}

func startProgram(o RelayOptions) (*program, error) {
	ctx, stop := context.WithCancel(context.Background())
	p := &program{name: filepath.Base(o.Program), stop: stop, in: make(chan Message, waiting), stderr: &lastLine{out: o.Stderr}, notes: record.NewWriter(o.Messages)}
	p.cmd = exec.CommandContext(ctx, o.Program, o.Args...)
	p.cmd.Stderr = p.stderr
	p.cmd.Cancel = func() error { return p.cmd.Process.Signal(syscall.SIGTERM) }
	p.cmd.WaitDelay = stopTime
	endWithParent(p.cmd)
	var err error
	if p.stdin, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	p.out = newReader(stdout)
	if err := p.cmd.Start(); err != nil {
		stop()
		return nil, fmt.Errorf("start the program: %w%s", err, adviceOn(err))
	}
	return p, nil
}

// adviceOn returns advice for a script that does not start. If the interpreter is missing, the kernel only says "no such file".
func adviceOn(err error) string {
	switch {
	case errors.Is(err, syscall.ENOEXEC):
		return ": a script must begin with the path of its interpreter, such as #!/usr/bin/env python3"
	case errors.Is(err, syscall.ENOENT):
		return ": if the file exists, install the interpreter that its first line names"
	}
	return ""
}

// put gives the program a message.
func (p *program) put(ctx context.Context, m Message) {
	select {
	case p.in <- m:
	case <-ctx.Done():
	}
}

// feed writes the waiting messages to the program.
func (p *program) feed(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return p.stdin.Close()
		case m := <-p.in:
			if err := p.note(received, m); err != nil {
				return err
			}
			if _, err := p.stdin.Write(m.line()); err != nil {
				return nil // the program has ended or is ending; fromProgram reports that
			}
		}
	}
}

// end stops the program and waits for it to exit. If byItself is true, the program first gets stopTime to exit on its own.
func (p *program) end(byItself bool) {
	if byItself {
		defer time.AfterFunc(stopTime, p.stop).Stop()
	} else {
		p.stop()
	}
	_ = p.cmd.Wait() // program.explain reads the exit status
}

// explain says in one line why the program cannot go on. It must be called after p.end.
func (p *program) explain(cause error) error {
	how := ""
	if errors.Is(cause, errEnded) && p.cmd.ProcessState != nil {
		how = " with " + p.cmd.ProcessState.String()
	}
	text := "; it wrote nothing to standard error"
	if last := p.stderr.last(); last != "" {
		text = "; the last line of its standard error is: " + last
	}
	return fmt.Errorf("%s: %w%s%s", p.name, cause, how, text)
}

// lastLine copies output and remembers its last line.
type lastLine struct {
	out io.Writer

	mu   sync.Mutex // guards tail
	tail []byte
}

// maxTail is how much of the output is remembered.
const maxTail = 4 << 10

func (l *lastLine) Write(b []byte) (int, error) {
	l.mu.Lock()
	l.tail = append(l.tail, b...)
	if more := len(l.tail) - maxTail; more > 0 {
		l.tail = append(l.tail[:0], l.tail[more:]...)
	}
	l.mu.Unlock()
	return l.out.Write(b)
}

func (l *lastLine) last() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	text := bytes.TrimSpace(l.tail)
	return strings.TrimSpace(string(text[bytes.LastIndexByte(text, '\n')+1:]))
}
