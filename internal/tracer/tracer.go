package tracer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/rpc"
	"os/exec"
	"sync/atomic"
)

// ErrUnsupported means that programs cannot be traced here.
var ErrUnsupported = errors.New("programs cannot be traced here")

// Tracer is the harness's handle of a tracer process. Any goroutine may use it.
type Tracer struct {
	client  *rpc.Client
	process *exec.Cmd
	stderr  bytes.Buffer
	refused atomic.Pointer[error]
}

// Message is a request on its way to a tool.
type Message struct {
	Tool string
	Body []byte
}

// pipes joins the two directions between the harness and a tracer.
type pipes struct {
	io.Reader
	io.WriteCloser
}

// New starts a tracer, which lasts over any number of programs. The caller must close it.
func New() (*Tracer, error) {
	process, err := command()
	if err != nil {
		return nil, err
	}
	t := &Tracer{process: process}
	process.Stderr = &t.stderr
	in, inErr := process.StdinPipe()
	out, outErr := process.StdoutPipe()
	if err := errors.Join(inErr, outErr, process.Start()); err != nil {
		return nil, fmt.Errorf("start the tracer: %w", err)
	}
	t.client = rpc.NewClient(pipes{out, in})
	return t, nil
}

// Ask sends a request to a tool, and waits for the reply. Both travel as JSON; reply may be nil.
func (t *Tracer) Ask(tool string, request, reply any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	var answer []byte
	if err := t.client.Call("Tracer.Ask", Message{tool, body}, &answer); err != nil || reply == nil {
		return err
	}
	return json.Unmarshal(answer, reply)
}

// Target is a process that a tracer attaches to.
type Target struct {
	Thread    int  // any of its threads
	UntilExec bool // the tracer leaves it, and each of its children, when they run another program
}

// Attach begins to trace a running process, and all that it starts from now on.
func (t *Tracer) Attach(target Target) error {
	if err := t.client.Call("Tracer.Attach", target, new(bool)); err != nil {
		return fmt.Errorf("%w: %w", ErrUnsupported, err)
	}
	return nil
}

// Refused returns why a program that Start has started runs without the tracer; nil if none does.
func (t *Tracer) Refused() error {
	if err := t.refused.Load(); err != nil {
		return *err
	}
	return nil
}

// Close ends the tracer, and with it the programs that Start has started. An error means that it had ended before.
func (t *Tracer) Close() error {
	_ = t.client.Close() // fails only if the tracer has ended
	if err := t.process.Wait(); err != nil {
		return fmt.Errorf("the tracer has ended early, and so have its programs: %w: %.500s", err, &t.stderr)
	}
	return nil
}
