package local

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/base/phrase"
	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/crash"
)

const (
	readyPrefix   = "ready "
	maxReadyLine  = 4 << 10
	outputGrace   = 2 * time.Second // time limit for reading the remaining output after a child has ended
	lastWordsTime = 3 * time.Second // how long a runtime may take to exit after it has printed an uncaught exception
)

// Process implements [host.Process] with a child process. Its output is appended to stdout.log and stderr.log in its folder.
type Process struct {
	Name string

	cmd    *exec.Cmd
	family *family
	ports  *loan
	ready  chan string   // receives the ready line
	exited chan struct{} // closed once the process and all that it started have ended
	err    error         // result of cmd.Wait; read it only after exited is closed

	ended       time.Time   // read it like err
	detached    bool        // it has exited with code 0 and left other processes running, as a daemon does; read it like err
	outOfMemory bool        // the kernel has killed it; read it like err
	portTaken   bool        // see loan.takeBack; read it like err
	killed      atomic.Bool // the harness has sent SIGKILL

	stdout, stderr output
}

// output is the part of a log file that one process has written.
type output struct {
	path string
	from int64 // earlier processes of the node wrote the bytes before this one
}

func outputAtEnd(file *os.File) output {
	size, _ := file.Seek(0, io.SeekEnd) // fails only for a pipe or a device, which has no earlier output
	return output{file.Name(), size}
}

// tail returns the last lines, or none if the file cannot be read.
func (o output) tail() []string {
	lines, _ := crash.Tail(o.path, o.from)
	return lines
}

// wasWrittenNear reports whether the last line came shortly before a time, or later.
func (o output) wasWrittenNear(t time.Time) bool {
	info, err := os.Stat(o.path)
	return err == nil && t.Sub(info.ModTime()) < lastWordsTime
}

// StartProcess starts a program that belongs to no node. Its logs are in its working directory.
func StartProcess(l *Launcher, c host.Command) (*Process, error) {
	return l.startProcess(c, setting{logs: host.Folder(c.Dir)})
}

func (l *Launcher) startProcess(c host.Command, s setting) (*Process, error) {
	stdout, err := s.logs.Append(c.Logs + "stdout.log")
	if err != nil {
		return nil, err
	}
	stderr, err := s.logs.Append(c.Logs + "stderr.log")
	if err != nil {
		return nil, errors.Join(err, stdout.Close())
	}
	p := &Process{Name: c.Name, ready: make(chan string, 1), exited: make(chan struct{}), stdout: outputAtEnd(stdout), stderr: outputAtEnd(stderr)}
	p.cmd = exec.Command(c.Program, c.Args...)
	mark := l.sweeper.newMark()
	p.cmd.Dir, p.cmd.Env = c.Dir, append(os.Environ(), mark)
	p.cmd.Stdout, p.cmd.Stderr = &lineWatcher{out: stdout, match: IsReadyLine, found: p.ready, pipes: l.pipes}, stderr
	if c.Ready != nil { // some programs log to standard error only
		p.cmd.Stdout = &lineWatcher{out: stdout, match: c.Ready, found: p.ready, pipes: l.pipes}
		p.cmd.Stderr = &lineWatcher{out: stderr, match: c.Ready, found: p.ready, pipes: l.pipes}
	}
	p.cmd.WaitDelay = outputGrace
	if err := l.start(p.cmd, c, s); err != nil {
		return nil, errors.Join(fmt.Errorf("start %s (%s): %w", c.Name, c.Program, err), stdout.Close(), stderr.Close())
	}
	p.family, p.ports = newFamily(p.Pid(), mark), &s.ports
	if c.Main && s.in != nil {
		p.family.init = s.in.Init()
	}
	lackedMemory := watchMemory(func() uint64 { return oomKills("/") })
	closeTerminal := s.session.copyTerminal(p.cmd.Stdout)
	go func() {
		err := p.cmd.Wait()
		p.ended = time.Now()
		p.outOfMemory = lackedMemory() && diedOfKill(p.cmd.ProcessState) && !p.killed.Load()
		if s.mayHaveOrphans() {
			p.detached = p.cmd.ProcessState.ExitCode() == 0 && len(p.family.members()) > 0
			err = errors.Join(err, p.family.end())
		}
		p.err = errors.Join(err, closeTerminal(), stdout.Close(), stderr.Close())
		p.portTaken = p.ports.takeBack()
		close(p.exited)
	}()
	return p, nil
}

// copyTerminal begins to copy the output of the terminal, if there is one. The result waits for the rest of it. s may be nil.
func (s *Session) copyTerminal(to io.Writer) (finish func() error) {
	if s == nil || s.Master == nil {
		return func() error { return nil }
	}
	var copying sync.WaitGroup
	copying.Go(func() { _, _ = io.Copy(to, s.Master) }) // ends with EIO when no process has the terminal any more
	return func() error {
		err := s.Master.SetReadDeadline(time.Now().Add(outputGrace))
		copying.Wait()
		return errors.Join(err, s.Master.Close())
	}
}

// IsReadyLine is the default of [host.Command.Ready].
func IsReadyLine(line string) bool { return strings.HasPrefix(line, readyPrefix) }

// AwaitReady waits for the ready line and returns its fields, for example rpc and http.
func (p *Process) AwaitReady(ctx context.Context) (map[string]string, error) {
	select {
	case line := <-p.ready:
		return readyFields(line), nil
	case <-p.exited:
	case <-ctx.Done():
		return nil, fmt.Errorf("%s printed no ready line in time: %w", p.Name, ctx.Err())
	}
	select {
	case line := <-p.ready: // it was ready before it ended
		return readyFields(line), nil
	default:
		return nil, fmt.Errorf("%s ended before it was ready: %w", p.Name, p.End().StartErr(""))
	}
}

func readyFields(line string) map[string]string {
	fields := map[string]string{}
	for _, word := range strings.Fields(line) {
		if key, value, ok := strings.Cut(word, "="); ok {
			fields[key] = value
		}
	}
	return fields
}

// Signal sends sig to the process and to everything that it has started. SIGTERM goes only to its process group, because a server ends its
// workers in its own order. Signal does nothing if the process has ended.
func (p *Process) Signal(sig syscall.Signal) error {
	if sig == syscall.SIGTERM {
		return p.SignalGroup(sig)
	}
	return p.Aim()(sig)
}

func (p *Process) SignalGroup(sig syscall.Signal) error { return p.signal(sig, nil) }
func (p *Process) Pause(ctx context.Context) error      { return p.family.stop(ctx) }

func (p *Process) PauseAlone(ctx context.Context) error { return p.family.stopFirst(ctx) }

func (p *Process) Aim() func(syscall.Signal) error {
	members := p.members()
	return func(sig syscall.Signal) error { return p.signal(sig, members) }
}

func (p *Process) Members() (ids []int) {
	for _, e := range p.members() {
		ids = append(ids, e.PID)
	}
	return ids
}

// members returns none after the exit, when the id of its group may be another's.
func (p *Process) members() []procfs.ProcStat {
	if p.HasExited() {
		return nil
	}
	return p.family.members()
}

// signal sends sig to the process group and to the given members of the family.
func (p *Process) signal(sig syscall.Signal, members []procfs.ProcStat) error {
	if p.HasExited() {
		return nil
	}
	if sig == syscall.SIGKILL {
		p.killed.Store(true)
	}
	if err := signalGroup(p.cmd.Process.Pid, sig); err != nil && !errors.Is(err, syscall.ESRCH) {
		return fmt.Errorf("%v to %s: %w", sig, p.Name, err)
	}
	if err := p.family.signalOutside(members, sig); err != nil {
		return fmt.Errorf("%v to %s: %w", sig, p.Name, err)
	}
	return nil
}

// Kill ends the process and all that it has started with SIGKILL and waits for the exit.
func (p *Process) Kill() error {
	if err := p.Signal(syscall.SIGKILL); err != nil {
		return err
	}
	<-p.exited
	return nil
}

func (p *Process) HasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// Exited returns a channel that is closed once the process has ended and its output is in the files.
func (p *Process) Exited() <-chan struct{} { return p.exited }

// ExitText returns the exit status or signal, and its cause in the output of this process, such as a panic. Without a known cause, it has
// [crash.LastMessage] of each output. It waits for the exit.
func (p *Process) ExitText() string { return p.End().Text }

func (p *Process) End() host.End {
	const lines = 5 // of each output
	<-p.exited
	stderr, stdout := p.stderr.tail(), p.stdout.tail()
	c, found := p.cause(stderr, stdout)
	hasCrashSignal := diedOfCrashSignal(p.cmd.ProcessState)
	errLine, outLine := quoteOf(stderr, crash.LastMessage), quoteOf(stdout, crash.LastMessage)
	if hasCrashSignal { // a message above a stack is older than the signal, and output.ignore may match it
		errLine = quote{line: last(stderr, 1)}
		outLine = quote{line: last(stdout, 1)}
	}
	e := host.End{
		Code: p.cmd.ProcessState.ExitCode(), Exit: p.exit(c, errLine, outLine), OutOfMemory: p.outOfMemory,
		Last: strings.TrimSpace(last(stderr, lines) + "\n" + last(stdout, lines)),
	}
	e.Signal = signalOf(p.cmd.ProcessState)
	e.AtStart = p.exit(c, quoteOf(stderr, crash.CauseLine), quoteOf(stdout, crash.CauseLine))
	e.Accident = diedOf(p.cmd.ProcessState, syscall.SIGSEGV) || found && strings.Contains(c.String(), "panic: runtime error")
	const goPanicCode = 2 // with GOTRACEBACK=none, only the code tells a panic from a line that looks like one
	e.Crashed = hasCrashSignal || c.Kind == crash.Crash || (c.Untraced && e.Code == goPanicCode)
	e.PortInUse, e.PortLost = blamesPort(e.Text+"\n"+e.Last, p.portTaken), p.ports.lost(e.Text+"\n"+e.Last)
	return e
}

// cause returns what in the last lines of both outputs has ended the process.
func (p *Process) cause(stderr, stdout []string) (crash.Cause, bool) {
	c, found := crash.OfExit(stderr, stdout)
	code := p.cmd.ProcessState.ExitCode()
	if code <= 0 || (c.Kind == crash.Crash && !crash.IsFailedCall(c.Text)) {
		return c, found
	}
	if bug, ok := crash.LastBug(stderr); ok && p.stderr.wasWrittenNear(p.ended) {
		return bug, true
	}
	if bug, ok := crash.LastBug(stdout); ok && p.stdout.wasWrittenNear(p.ended) {
		return bug, true
	}
	return c, found
}

// diedOfCrashSignal reports whether a signal such as SIGSEGV has ended a process, or the child of a shell.
func diedOfCrashSignal(state *os.ProcessState) bool {
	for _, sig := range []syscall.Signal{syscall.SIGSEGV, syscall.SIGABRT, syscall.SIGBUS, syscall.SIGILL, syscall.SIGFPE, syscall.SIGTRAP, syscall.SIGSYS} {
		if diedOf(state, sig) || state.ExitCode() == 128+int(sig) { // so a shell reports the signal of its child
			return true
		}
	}
	return false
}

// diedOf reports whether a signal has ended a process.
func diedOf(state *os.ProcessState, sig syscall.Signal) bool { return signalOf(state) == sig }

// signalOf returns the signal that has ended a process; 0 if none has.
func signalOf(state *os.ProcessState) syscall.Signal {
	if state == nil {
		return 0
	}
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return status.Signal()
	}
	return 0
}

// quote is the line of an output that explains an exit.
type quote struct {
	line  string
	above string // see [crash.AboveHint]
}

func (q quote) String() string { return phrase.WithError(q.above, q.line) }

func quoteOf(lines []string, choose func([]string) string) quote {
	line := choose(lines)
	return quote{line: line, above: crash.AboveHint(lines, line)}
}

// exit describes the end. Without a known cause, it quotes the given line of each output.
func (p *Process) exit(c crash.Cause, errLine, outLine quote) crash.Exit {
	how := fmt.Sprint(p.err)
	if p.cmd.ProcessState != nil {
		how = p.cmd.ProcessState.String()
	}
	if p.outOfMemory {
		return crash.Exit{Text: how + oomWords}
	}
	if p.detached {
		how += " (it left processes behind, which were ended; if it runs as a daemon, keep it in the foreground)"
	}
	if c.Kind != 0 {
		return crash.Exit{Text: how + ": " + c.String(), Said: c.Text, Frame: c.Frame, Then: c.Then}
	}
	said := cmp.Or(errLine, outLine)
	e := crash.Exit{Text: how + ": " + said.String(), Said: said.line, Above: said.above}
	if e.Said == "" {
		e.Text = how + ", without any output"
	} else if errLine.line != "" && outLine.line != "" && !IsReadyLine(outLine.line+" ") {
		e.Stdout = outLine.line
		e.Text += "; on standard output: " + phrase.WithoutColours(outLine.String())
	}
	return e
}

// Pid returns the process id.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// last joins the last n lines.
func last(lines []string, n int) string {
	return strings.TrimSpace(strings.Join(lines[max(0, len(lines)-n):], "\n"))
}

// lineWatcher copies a process's output to the writer "out". It also sends the first matching line on the channel "found".
type lineWatcher struct {
	out   io.Writer
	pipes *pipes
	match func(line string) bool
	found chan<- string // never blocks: it has room for the line

	mu   sync.Mutex // guards the fields below
	line []byte
	done bool
}

func (w *lineWatcher) Write(p []byte) (int, error) {
	w.scan(p)
	return w.out.Write(p)
}

func (w *lineWatcher) scan(p []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for !w.done && len(p) > 0 {
		line, rest, complete := bytes.Cut(p, []byte("\n"))
		if len(w.line)+len(line) <= maxReadyLine {
			w.line = append(w.line, line...)
		}
		if !complete {
			return
		}
		if w.match(string(w.line)) {
			select {
			case w.found <- string(w.line):
			default: // the watcher of the other stream (stdout or stderr) has already sent a line
			}
			w.done = true
		}
		w.line, p = w.line[:0], rest
	}
}
