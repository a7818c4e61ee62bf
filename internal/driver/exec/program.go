package exec

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"time"

	"whitewater/internal/driver"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/network/route"
)

// readyLine is the first line that a program writes. No operation is sent before it, so that a slow start does not use up the time limit of
// an operation.
const readyLine = "ready"

const (
	maxLineBytes = 16 << 20    // maximum length of an answer
	maxTailBytes = 4 << 10     // how much of the program's standard error is kept
	programGrace = time.Second // how long to keep reading output after the program has ended
)

// A program may be late by lateFactor times as long as it took to start, so that restarts take a small share of a busy machine.
const (
	lateFactor = 10
	leastLate  = time.Second
)

// program is a running client program.
type program struct {
	stdin   io.WriteCloser
	answers *lines
	stderr  tail
	kill    func()        // kills its process group and waits for the end
	ready   bool          // it has written readyLine
	ended   chan struct{} // closed when the process has ended
	how     string        // exit status or signal; valid once the channel "ended" is closed

	started  time.Time
	patience time.Duration // how late an answer may be
	overdue  time.Time     // when the harness gives up on the answer that is late; zero: none is late
}

// startProgram starts a client program. The kernel kills it if the harness ends.
func startProgram(command []string, via route.Route) (*program, error) {
	ctx, cancel := context.WithCancel(context.Background())
	p := &program{answers: &lines{done: ctx.Done(), lines: make(chan []byte)}, ended: make(chan struct{}), started: time.Now()}
	p.kill = func() {
		cancel()
		<-p.ended
	}
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	cmd.WaitDelay = programGrace
	cmd.Stdout, cmd.Stderr = p.answers, &p.stderr
	var err error
	if p.stdin, err = cmd.StdinPipe(); err != nil {
		cancel()
		return nil, fmt.Errorf("start the client program: %w", err)
	}
	started := make(chan error, 2) // only the first value is read
	go func() {
		defer close(p.ended)
		started <- via.Run(func() error {
			runtime.LockOSThread() // Pdeathsig is sent when the thread that started the process ends
			defer runtime.UnlockOSThread()
			if err := cmd.Start(); err != nil {
				return err
			}
			started <- nil
			p.how = "exit status 0"
			if err := cmd.Wait(); err != nil {
				p.how = err.Error()
			}
			return nil
		})
	}()
	if err := <-started; err != nil {
		p.kill()
		return nil, fmt.Errorf("start the client program: %w", err)
	}
	return p, nil
}

// hasEnded reports whether the process has ended.
func (p *program) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// awaitReady waits until the program can take operations.
func (p *program) awaitReady(ctx context.Context) error {
	if p.ready {
		return nil
	}
	select {
	case line := <-p.answers.lines:
		if p.ready = string(line) == readyLine; !p.ready {
			p.kill()
			return fmt.Errorf("the client program wrote %s: its first line must be %s", driver.Excerpt(line), readyLine)
		}
		p.patience = min(max(lateFactor*time.Since(p.started), leastLate), startTime)
		return nil
	case <-p.ended:
		return p.endedEarly()
	case <-ctx.Done():
		return fmt.Errorf("the client program has not written %s: %w", readyLine, ctx.Err())
	}
}

// endedEarly returns an error with the reason why the program has ended.
func (p *program) endedEarly() error {
	return fmt.Errorf("the client program ended (%s): %s", p.how, p.stderr.cause())
}

// ask writes a line to the program and returns the line that it answers. If ctx ends first, the program is late.
func (p *program) ask(ctx context.Context, question []byte) ([]byte, error) {
	select {
	case line := <-p.answers.lines:
		return nil, fmt.Errorf("the client program wrote %s before it received an operation: write one line for each operation, and everything else to standard error", driver.Excerpt(line))
	default:
	}
	stop := context.AfterFunc(ctx, p.kill) // the write blocks if the program does not read
	_, err := p.stdin.Write(append(question, '\n'))
	if stop(); err == nil {
		select {
		case line := <-p.answers.lines:
			return line, nil
		case <-ctx.Done():
			p.overdue = time.Now().Add(p.patience)
			return nil, fmt.Errorf("the client program did not answer in time: %w", ctx.Err())
		case <-p.ended:
		}
	}
	p.kill() // the program may have closed its standard input and still be running
	return nil, p.endedEarly()
}

func (p *program) isLate() bool { return !p.overdue.IsZero() }

// awaitLate discards the answer that is late, or kills the program if it does not come. It returns an error if ctx ends first.
func (p *program) awaitLate(ctx context.Context) error {
	select {
	case <-p.answers.lines:
	case <-p.ended:
	case <-time.After(max(time.Until(p.overdue), time.Millisecond)): // an answer that is already there wins
		p.kill()
	case <-ctx.Done():
		return fmt.Errorf("the client program has not answered its last operation: %w", ctx.Err())
	}
	p.overdue = time.Time{}
	return nil
}

// lines splits the output of a program into lines.
type lines struct {
	lines   chan []byte
	done    <-chan struct{} // closed when nobody receives lines any more
	partial []byte
}

// Write implements io.Writer. It blocks until each line has been received.
func (l *lines) Write(p []byte) (int, error) {
	for rest := p; ; {
		line, after, complete := bytes.Cut(rest, []byte("\n"))
		l.partial = append(l.partial, line...)
		if !complete && len(l.partial) <= maxLineBytes {
			return len(p), nil
		}
		select {
		case l.lines <- l.partial:
		case <-l.done:
			return 0, context.Canceled
		}
		rest, l.partial = after, nil
	}
}

// tail keeps the end of what is written to it.
type tail struct {
	mu   sync.Mutex // guards text
	text []byte
}

// Write implements io.Writer.
func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, p...)
	t.text = bytes.Clone(t.text[max(0, len(t.text)-maxTailBytes):])
	return len(p), nil
}

// cause returns the last message, without the stack below it.
func (t *tail) cause() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	lines := strings.Split(strings.TrimSpace(string(t.text)), "\n")
	return crash.WithCause(lines, crash.LastMessage(lines))
}
