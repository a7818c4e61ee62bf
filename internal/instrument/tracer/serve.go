//go:build linux && amd64

package tracer

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/rpc"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// WakeSignal ends the loop's wait for a stop. Go has a handler for it that does nothing.
const WakeSignal = unix.SIGWINCH

// serve is the tracer's process. It exits when its input ends.
func serve(tools map[string]func(*Loop) Tool) {
	runtime.LockOSThread() // a tracer is a thread
	// Each stop would send SIGCHLD. A batch system sends the others to all processes, and the harness then still needs its nodes.
	signal.Ignore(unix.SIGCHLD, unix.SIGINT, unix.SIGTERM, unix.SIGHUP)
	interruptCalls(WakeSignal)
	l := &Loop{Threads: map[int]*Thread{}, processes: map[int]*Process{}, thread: unix.Gettid(), jobs: make(chan func(), 1)}
	l.differences, l.reported = make(chan Difference, mostDifferences), map[string]bool{}
	l.AroundSleep(func() {}, func() {})
	s := &service{loop: l, tools: map[string]Tool{}}
	for _, name := range slices.Sorted(maps.Keys(tools)) {
		s.tools[name] = tools[name](l)
		l.tools = append(l.tools, s.tools[name])
	}
	server := rpc.NewServer()
	_ = server.RegisterName("Tracer", s) // fails only for a type without methods
	go server.ServeConn(pipes{input{}, os.Stdout})
	l.run()
}

// input is standard input, whose end ends the process. The server would first wait for the replies that tools have put off.
type input struct{}

func (input) Read(p []byte) (int, error) {
	n, err := os.Stdin.Read(p)
	if err != nil {
		syscall.Exit(0)
	}
	return n, nil
}

// interruptCalls lets a signal end the system calls of this thread. It removes SA_RESTART from the handler, and unblocks the signal, because
// whatever has started the harness may have blocked it, as perf does.
func interruptCalls(s unix.Signal) {
	const restart, maskSize = 0x10000000, 8
	_ = unix.PthreadSigmask(unix.SIG_UNBLOCK, &unix.Sigset_t{Val: [16]uint64{1 << (s - 1)}}, nil) // fails only for wrong arguments
	var action struct{ handler, flags, restorer, mask uint64 }
	_, _, _ = unix.RawSyscall6(unix.SYS_RT_SIGACTION, uintptr(s), 0, uintptr(unsafe.Pointer(&action)), maskSize, 0, 0)
	action.flags &^= restart
	_, _, _ = unix.RawSyscall6(unix.SYS_RT_SIGACTION, uintptr(s), uintptr(unsafe.Pointer(&action)), 0, maskSize, 0, 0)
}

// After calls f on the tracer's thread after a time.
func (l *Loop) After(d time.Duration, f func()) { time.AfterFunc(d, func() { l.do(f) }) }

// mostDifferences limits what one tracer reports. The tools know fewer kinds.
const mostDifferences = 32

// Differ reports that a program has met something that a tool cannot imitate: see [Difference].
func (l *Loop) Differ(what string) { l.report(Difference{What: what}) }

// DifferSlightly is like Differ for what explains no wrong answer to a client.
func (l *Loop) DifferSlightly(what string) { l.report(Difference{What: what, Slight: true}) }

// Note is like Differ for what cannot make a program fail.
func (l *Loop) Note(what string) { l.report(Difference{What: what, Harmless: true}) }

func (l *Loop) report(d Difference) {
	if !l.reported[d.What] && len(l.reported) < mostDifferences {
		l.reported[d.What], d.At = true, time.Now()
		l.differences <- d
	}
}

// do runs a job on the tracer's thread, and waits for it.
func (l *Loop) do(job func()) {
	done := make(chan struct{})
	l.jobs <- func() {
		job()
		close(done)
	}
	for { // a signal just before the wait does not end it
		_ = unix.Tgkill(os.Getpid(), l.thread, WakeSignal)
		select {
		case <-done:
			return
		case <-time.After(2 * time.Millisecond):
		}
	}
}

// service has the calls of a [Tracer].
type service struct {
	loop  *Loop
	tools map[string]Tool
}

func (s *service) NextDifference(_ bool, next *Difference) error {
	*next = <-s.loop.differences
	return nil
}

func (s *service) Ping(bool, *bool) error {
	s.loop.do(func() {})
	return nil
}

func (s *service) Attach(target Target, _ *bool) (err error) {
	s.loop.do(func() { err = s.loop.attach(target) })
	return err
}

func (s *service) Ask(m Message, answer *[]byte) error {
	tool := s.tools[m.Tool]
	if tool == nil {
		return fmt.Errorf("the tracer has no tool %q", m.Tool)
	}
	result := make(chan error, 1)
	s.loop.do(func() {
		tool.Request(m.Body, func(reply any, err error) {
			if err == nil {
				*answer, err = json.Marshal(reply)
			}
			result <- err
		})
	})
	return <-result
}
