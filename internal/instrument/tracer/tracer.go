package tracer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/rpc"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"
)

// ErrUnsupported means that programs cannot be traced here.
var ErrUnsupported = errors.New("programs cannot be traced here")

// Tracer is the harness's handle of a tracer process. Any goroutine may use it.
type Tracer struct {
	client  *rpc.Client
	process *exec.Cmd
	stderr  bytes.Buffer
	refused atomic.Pointer[error]

	patience time.Duration
	report   atomic.Pointer[func(Difference)]
	hung     atomic.Bool
	ended    chan struct{}
	err      error // why it has ended early; set before ended is closed
}

// Difference is something that a traced program has met, and that it would not meet without the tracer.
type Difference struct {
	What  string // a clause
	At    time.Time
	Broke bool // the tracer has ended early

	Harmless bool // the program was only tested less
	Slight   bool // it explains no wrong answer to a client

	Lasted time.Duration // see [Tracer.Guard]; 0: it stays
}

const (
	// patience is how long a tracer may take for a request. It never waits for a program, but it may read the symbols of a large one.
	patience = 30 * time.Second
	// lastPatience replaces that once nobody needs the answer any more.
	lastPatience = 2 * time.Second
	// pingInterval is how often Guard asks.
	pingInterval = 250 * time.Millisecond
	// shortestStall is how late an answer must be for Guard to report it.
	shortestStall = 250 * time.Millisecond
)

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
	t := &Tracer{process: process, patience: patience, ended: make(chan struct{})}
	process.Stderr = &t.stderr
	in, inErr := process.StdinPipe()
	out, outErr := process.StdoutPipe()
	if err := errors.Join(inErr, outErr, process.Start()); err != nil {
		return nil, fmt.Errorf("start the tracer: %w", err)
	}
	t.client = rpc.NewClient(pipes{out, in})
	go t.watch()
	return t, nil
}

// OnDifference has a function called, from other goroutines, once for each difference.
func (t *Tracer) OnDifference(report func(Difference)) { t.report.Store(&report) }

func (t *Tracer) differ(d Difference) {
	if f := t.report.Load(); f != nil {
		(*f)(d)
	}
}

// watch passes differences on until the tracer ends.
func (t *Tracer) watch() {
	defer close(t.ended)
	var d Difference
	for t.client.Call("Tracer.NextDifference", true, &d) == nil {
		t.differ(d)
		d = Difference{} // gob leaves out the fields that are zero
	}
	at := time.Now().Add(-lastPatience) // the exits of its programs may have been seen first
	if err := t.process.Wait(); t.hung.Load() {
		t.err, at = errors.New("the tracer did not answer, and was killed"), at.Add(-t.patience-pingInterval)
	} else if err != nil {
		t.err = fmt.Errorf("the tracer has ended early (%w) %.500s", err, strings.Join(strings.Fields(t.stderr.String()), " "))
	}
	if t.err != nil {
		t.differ(Difference{What: strings.TrimSpace(t.err.Error()), At: at, Broke: true})
	}
}

// limit kills the tracer unless stop is called in time. That ends every wait for it.
func (t *Tracer) limit(d time.Duration) (stop func() bool) {
	return time.AfterFunc(d, func() {
		t.hung.Store(true)
		_ = t.process.Process.Kill() // fails only if it has ended
	}).Stop
}

// Guard asks the tracer again and again whether it works, until it has ended: one that hangs also holds up the exits of its programs.
// Once the channel is closed, the tracer gets little time to answer. Each late answer is a difference, because threads have waited as long.
func (t *Tracer) Guard(interrupted <-chan struct{}) {
	var measuring atomic.Bool // of the pings that one stall holds, only the first reports it
	var started atomic.Bool   // until its first answer the tracer is starting, and no thread waits for it
	ping := func(limit time.Duration) {
		defer started.Store(true)
		asked, first := time.Now(), started.Load() && measuring.CompareAndSwap(false, true)
		if first {
			defer measuring.Store(false)
		}
		defer t.limit(limit)()
		if t.client.Call("Tracer.Ping", true, new(bool)) != nil { // it has ended, or Close waits for that
			<-t.ended
		} else if took := time.Since(asked); first && took >= shortestStall { // it may have begun just after the ping before
			t.differ(Difference{What: "the tracer stood still", At: asked.Add(-pingInterval), Lasted: pingInterval + took, Slight: true})
		}
	}
	for tick, limit := time.Tick(min(pingInterval, t.patience)), t.patience; ; {
		go ping(limit)
		select {
		case <-t.ended:
			return
		case <-tick:
		case <-interrupted:
			interrupted, limit = nil, lastPatience
		}
	}
}

// Ask sends a request to a tool, and waits for the reply. Both travel as JSON; reply may be nil.
func (t *Tracer) Ask(tool string, request, reply any) error {
	defer t.limit(t.patience)()
	return t.Await(tool, request, reply)
}

// Await is like Ask, for a reply that the tool puts off until a program does something. It has no time limit.
func (t *Tracer) Await(tool string, request, reply any) error {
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
	Guest     bool // see [Tracer.StartGuest]
	UntilExec bool // the tracer leaves it, and each of its children, when they run another program
}

// Attach begins to trace a running process, and all that it starts from now on.
func (t *Tracer) Attach(target Target) error {
	defer t.limit(t.patience)()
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
	defer t.limit(t.patience)()
	_ = t.client.Close() // fails only if the tracer has ended
	<-t.ended
	return t.err
}
