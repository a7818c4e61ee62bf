package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// stopTime is how long a program may take to end after SIGTERM.
const stopTime = 2 * time.Second

var errEnded = errors.New("it ended")

// program is the user's program.
type program struct {
	name          string
	cmd           *exec.Cmd
	stop          context.CancelFunc // ends it with SIGTERM
	exited        chan struct{}
	stdin, stdout *os.File      // the relay's ends of the pipes
	lastError     func() string // the last line of its standard error
}

func startProgram(o RelayOptions) (_ *program, err error) {
	ctx, stop := context.WithCancel(context.Background())
	p := &program{name: filepath.Base(o.Program), stop: stop, exited: make(chan struct{}), cmd: exec.CommandContext(ctx, o.Program, o.Args...)}
	p.cmd.Cancel = func() error { return p.cmd.Process.Signal(syscall.SIGTERM) }
	p.cmd.Dir, p.cmd.WaitDelay = o.Dir, stopTime
	endWithParent(p.cmd)
	theirs, err := p.connect(o)
	if err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		theirs = append(theirs, p.stdin, p.stdout)
	}
	for _, file := range theirs {
		_ = file.Close() // nothing was written here, and a nil file is no harm
	}
	if err != nil {
		stop()
		return nil, fmt.Errorf("start the program: %w%s", err, adviceOn(err))
	}
	go func() {
		_ = p.cmd.Wait() // program.end reads the exit status
		close(p.exited)
	}()
	return p, nil
}

// connect gives the program its standard files, and returns those that only the program needs.
func (p *program) connect(o RelayOptions) (theirs []*os.File, err error) {
	in, stdin, inErr := os.Pipe()
	stdout, out, outErr := os.Pipe()
	p.stdin, p.stdout, p.cmd.Stdin, p.cmd.Stdout = stdin, stdout, in, out
	if o.StderrFile == "" {
		copied := &lastLine{out: o.Stderr}
		p.cmd.Stderr, p.lastError = copied, copied.last
		return []*os.File{in, out}, errors.Join(inErr, outErr)
	}
	file, err := os.OpenFile(o.StderrFile, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	p.cmd.Stderr, p.lastError = file, func() string { return lastLineOf(o.StderrFile) }
	return []*os.File{in, out, file}, errors.Join(inErr, outErr, err)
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

// forEachMessage reads what the program of a node writes, and calls carry with each message that has a receiver. It returns errEnded at the
// end of the output, or says how the program has broken the protocol.
func forEachMessage(node string, nodes []string, from reader, log *messageLog, carry func(Message) error) error {
	services := Services()
	for greeted := false; ; {
		m, err := from.next()
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, os.ErrClosed):
			return errEnded
		case err != nil:
			return fmt.Errorf("its standard output has a line that is not a message: %w: write logs to standard error, and each message on one line", err)
		case m.Src == "":
			m.Src = node
		}
		if err := log.note(sent, m); err != nil {
			return err
		}
		if greeted = greeted || m.Dest == relayClient; !greeted && m.header().Type == "init_ok" {
			return fmt.Errorf("it sent init_ok to %q: the dest of a response must be the src of its request", m.Dest)
		}
		if !isClient(m.Dest) && !slices.Contains(nodes, m.Dest) && !slices.Contains(services, m.Dest) {
			return fmt.Errorf("it sent a message to %q, which does not exist: the cluster has the nodes %s, clients, and the services %s",
				m.Dest, strings.Join(nodes, ", "), strings.Join(services, ", "))
		}
		if err := carry(m); err != nil {
			return err
		}
	}
}

// end stops the program, and says in one line why it could not go on; nil if it was only cancelled. A program that has closed its output
// first gets stopTime to exit on its own.
func (p *program) end(cause error) error {
	how := ""
	if errors.Is(cause, errEnded) {
		defer time.AfterFunc(stopTime, p.stop).Stop()
		<-p.exited
		how = " with " + p.cmd.ProcessState.String()
	}
	p.stop()
	<-p.exited
	if errors.Is(cause, context.Canceled) {
		return nil
	}
	text := "; it wrote nothing to standard error"
	if last := p.lastError(); last != "" {
		text = "; the last line of its standard error is: " + last
	}
	return &ProgramError{fmt.Errorf("%s: %w%s%s", p.name, cause, how, text), max(1, p.cmd.ProcessState.ExitCode())}
}

// ProgramError says why a relay's program could not go on.
type ProgramError struct {
	error
	Code int // its exit code, or 1 if that was 0 or it had none
}

func (e *ProgramError) Unwrap() error { return e.error }
