package testcmd

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// hungError is the cause of a context that ends because a command has reached this time limit.
type hungError time.Duration

func (e hungError) Error() string {
	return fmt.Sprintf("did not end within %v without faults", time.Duration(e))
}

// execute runs a command, kills it when ctx ends, and records it. Commands that run at the same time must differ in name or lane.
// It calls "started", unless that is nil, once the process exists.
func (c *Composer) execute(ctx context.Context, command Command, lane int, started func()) runfolder.Execution {
	logs := strings.TrimPrefix(command.Service+"."+command.Name+".", ".")
	if lane > 0 {
		logs = fmt.Sprintf("%s%d.", logs, lane)
	}
	stdout, stderr := endOf(c.o.Dir.Path(logs+"stdout.log")), endOf(c.o.Dir.Path(logs+"stderr.log"))
	on, gone, err := c.o.Host, (<-chan struct{})(nil), error(nil)
	if command.Service != "" {
		on, gone, err = c.o.Enter(ctx, command.Service)
	}
	if err != nil { // the judge misses the command, and sees why the service is down
		return runfolder.Execution{Outcome: runfolder.Killed}
	}
	results := suiteResults{reader: &c.results, stdout: stdout, stderr: stderr, logs: logs, work: c.o.Dir.Path(runfolder.CommandsWork)}
	if c.needsNames(command.scope) || (command.scope != wholeSuite && c.o.OneTest != "") {
		results.reader = &c.singles.results
	}
	if command.Suite && c.o.SuiteService != nil {
		on = renewed(c.o.SuiteService)
		results.written = c.o.SuiteService.Written
	}
	if command.Suite {
		results.before = results.reports()
		results.ofPytest = openReportPipe(c.o.Dir.Path(pytestReport))
	}
	began := time.Now()
	before := c.meter.answers()
	if command.Kind.IsLast() {
		c.o.BeginTry()
	}
	x, p, err := c.start(on, command, logs)
	if err == nil && started != nil {
		started()
	}
	if errors.Is(err, fs.ErrNotExist) {
		x.Outcome, x.How = runfolder.NotStarted, "the interpreter in its first line, or a library, is not installed"
	} else if err != nil {
		x.Outcome, x.How = runfolder.NotStarted, err.Error()
	} else if x.Outcome, x.How = c.await(ctx, p, gone); x.Outcome != runfolder.Succeeded {
		x.Logs = logs
		x.Said, x.Last = lastWords(stdout.lines(), stderr.lines())
		x.Printed = printedBy(x, stdout, stderr)
		if slices.ContainsFunc(x.Last, cannotStart.MatchString) && slices.Contains([]int{126, 127}, p.End().Code) { // End searches all output
			x.Outcome = runfolder.NotStarted
		}
	}
	if x.Test != "" && x.Outcome == runfolder.NotStarted { // the whole suite takes its place
		x.Outcome = runfolder.Failed
	}
	if x.To = record.Monotonic(); x.Outcome != runfolder.Succeeded && hasEnded(gone) {
		x.Outcome, x.How = runfolder.Killed, "ended with its service"
	}
	if x.Suite || x.Kind.IsLast() {
		time.Sleep(lastAcknowledgement)
		x.Answers = c.meter.answers().Since(before)
	}
	if x.Suite {
		x.Seen = c.endTry()
		results.addTo(&x)
	}
	if x.Kind.IsLast() {
		happened, removed := c.o.Work()
		x.Idle = !happened
		x.Removed = removed
		x.Early = c.o.WasSettling(began)
	}
	if c.mayBeTriedAgain(x) {
		x.Ended = x.Outcome
		x.Outcome = runfolder.Tolerated
	}
	if x.Kind.Drives() {
		c.meter.driverEnded(x.Command, c.meter.answers().Since(before))
	}
	assertion.Tidy(string(c.o.Dir), x.StartName())
	c.write(runfolder.CommandsEntry{Execution: &x})
	c.note(x)
	c.o.OnDone(x)
	return x
}

// hasEnded reports whether the service of a command has ended. The command can notice that a moment before the harness does.
func hasEnded(gone <-chan struct{}) bool {
	const moment = 250 * time.Millisecond
	if gone == nil {
		return false
	}
	select {
	case <-gone:
		return true
	case <-time.After(moment):
		return false
	}
}

// cannotStart matches what shells, env and the dynamic linker say about a program that they cannot start.
var cannotStart = regexp.MustCompile(`(?i)not found|no such file|permission denied|cannot execute|error while loading`)

// start records that a command begins, and starts it.
func (c *Composer) start(on host.Host, command Command, logs string) (runfolder.Execution, host.Process, error) {
	c.starting.Lock()
	defer c.starting.Unlock()
	x := runfolder.Execution{
		Number: c.started, Command: command.Command, Seed: rand.New(rand.NewPCG(c.o.Seed, uint64(1+c.started))).Uint32(), From: record.Monotonic(),
	}
	x.Round = c.presentRound()
	x.Test = string(command.scope)
	c.started++
	c.write(runfolder.CommandsEntry{Execution: &x})
	work := c.o.Dir.Path(runfolder.CommandsWork)
	forSDKs, err := assertion.Prepare(string(c.o.Dir), string(c.o.Dir), x.StartName())
	logs, logsErr := filepath.Rel(string(on.Files()), c.o.Dir.Path(logs))
	if err := errors.Join(err, logsErr); err != nil {
		return x, nil, err
	}
	own := []string{fmt.Sprint("WHITEWATER_SEED=", x.Seed), "WHITEWATER_WORK=" + work, "ANTITHESIS_STOP_FAULTS=" + c.Quiet.program(), "WHITEWATER_SERVED=" + c.meter.path}
	common := slices.Concat(own, c.o.Env(), forSDKs)
	process := host.Command{Program: command.Path, Env: common} // a service has its own folder
	if command.Suite {
		process, err = c.suiteProcess(command.scope, common)
	} else if command.Service == "" {
		process.Dir = work
		process.Env = append([]string{"PWD=" + work}, common...)
	}
	if err != nil {
		return x, nil, err
	}
	process.Name = command.Name
	process.Logs = logs
	p, err := on.Start(process)
	return x, p, err
}

// await waits for the end of a process, and kills it when ctx or its service ends.
func (c *Composer) await(ctx context.Context, p host.Process, gone <-chan struct{}) (_ runfolder.Outcome, how string) {
	var killErr error
	killed := false
	select {
	case <-p.Exited():
	case <-gone:
		killed, killErr = true, p.Kill()
	case <-ctx.Done():
		killed, killErr = true, p.Kill()
	}
	if killErr != nil {
		return runfolder.Hung, "could not be killed: " + killErr.Error()
	}
	switch end := p.End(); {
	case end.Code == 0:
		return runfolder.Succeeded, ""
	case end.OutOfMemory:
		return runfolder.NoMemory, end.Text
	case end.Code > 0:
		return runfolder.Failed, fmt.Sprint("exit status ", end.Code)
	case !killed:
		return runfolder.Failed, "signal: " + end.Signal.String()
	case errors.As(context.Cause(ctx), new(hungError)):
		return runfolder.Hung, context.Cause(ctx).Error()
	}
	return runfolder.Killed, "killed by the harness"
}

// note keeps what later commands depend on.
func (c *Composer) note(x runfolder.Execution) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.outlook.note(x)
	c.singletonEnded = c.singletonEnded || x.Kind == runfolder.SingletonDriver
	if x.Outcome != runfolder.Succeeded && x.Outcome != runfolder.Tolerated {
		c.retired[x.Name] = c.retired[x.Name] || x.Outcome != runfolder.Killed || x.Service == "" // the service comes back
		c.cut = c.cut || (x.Outcome != runfolder.Failed && !x.Suite)                              // the suite has run again since
	} else if x.Kind.Drives() {
		c.driven++
	}
}

// output is the part of a log that one command writes.
type output struct {
	path string
	from int64
}

func endOf(path string) output {
	if info, err := os.Stat(path); err == nil {
		return output{path, info.Size()}
	}
	return output{path: path}
}

// lines returns the last lines; none if the file cannot be read.
func (o output) lines() []string {
	lines, _ := crash.Tail(o.path, o.from)
	return lines
}

// lastWords returns the cause that a command has printed, such as an exception, or else [crash.CauseLine] of each output. "last" has a few
// more lines.
func lastWords(stdout, stderr []string) (said string, last []string) {
	const shown = 10 // lines of each output
	var words []string
	for _, lines := range [][]string{stdout, stderr} {
		if last = append(last, lines[max(0, len(lines)-shown):]...); len(lines) > 0 {
			words = append(words, crash.CauseLine(lines))
		}
	}
	if c, found := crash.OfExit(stderr, stdout); found {
		return c.Text, last
	}
	return strings.Join(slices.Compact(words), "; "), last
}
