package testcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/activity"
	"whitewater/pkg/harness/record"
)

// Options configure a Composer. All are required but Paused, Timeouts, Work, WasSettling, Destructive and those of the suite.
type Options struct {
	Commands []Command // see [Template.Choose]
	Host     host.Host // runs the commands that belong to no service
	// Enter waits until a service runs. It returns a host in it that sees Dir, and a channel that is closed when the service has ended.
	Enter func(ctx context.Context, service string) (host.Host, <-chan struct{}, error)
	Dir   host.Folder     // gets the output, the working folder, and the program that asks for a quiet period
	Env   func() []string // further variables of a command that starts now
	Seed  uint64

	Parallel int           // the most drivers at the same time
	Pause    time.Duration // mean time between the end of a command and the start of the next in its place
	Paused   bool          // no driver starts before Resume
	Timeout  time.Duration // for a command, before Begin and during Finish
	Timeouts Timeouts
	// Work reports whether the system has done anything new since the last skip, or else since the last checks began, and how often
	// a check has removed data since BeginTry. Set both or neither.
	Work     func() (happened bool, removed int)
	BeginTry func()
	// WasSettling reports whether, at some moment, the system still had time to get over something that a fault has left behind.
	WasSettling func(time.Time) bool
	Destructive bool // an eventually_ command is not repeated for the time of Recovery

	Suite    string // a line for the shell that runs the user's tests
	OneTest  string // the same for a single test; "": variables choose it
	SuiteDir string // where it runs
	// SuiteService runs in place of that line, unless it is nil. It sees Dir.
	SuiteService *host.Job
	SuiteWatcher SuiteWatcher // may be nil
	Tests        Tests
	// IsRestarting makes the suite, as load, pause after a failure. It would take the processors from a node that starts. It may be nil.
	IsRestarting func() bool
	// Open returns the requests of the suite's machine that were sent since a moment, and still wait for their reply. It may be nil.
	Open     func(since int64) []request.Record
	Recovery time.Duration // how long the system may need until the suite or an eventually_ command passes

	Record io.Writer                 // gets the lines of runfolder.CommandsFile
	OnDone func(runfolder.Execution) // is called after each command
	Doing  *activity.Stack           // gets what the user waits for; may be nil
}

// Composer runs the test commands of one run. First, TrySuite, Begin, AwaitService, Finish and Stop must be called in this order, from one
// goroutine. BeginAgain may follow Finish or EndLoad, and Stop may come at any point. The other methods may be called from any.
type Composer struct {
	Quiet *Quiet

	o       Options
	lines   *record.Writer
	gate    gate
	lanes   sync.WaitGroup
	kill    context.CancelCauseFunc // ends the commands that Begin has started
	flood   func() error
	flooded int // drivers

	meter        meter
	tape         tape
	results      suite.Reader  // one try of the suite runs at a time
	endLoad      func()        // ends the record of the load
	worthWaiting int           // AwaitService waits only once so many requests have been heard
	suiteTime    time.Duration // of a run without faults
	firstTries   []suite.Try   // of TrySuite, from its first pass on
	killSuite    func()
	singles      singles

	starting sync.Mutex // a host starts one process at a time, and executions are recorded in the order of their numbers
	started  int        // guarded by starting, like the next field
	scratch  scratch

	mu      sync.Mutex // guards the fields below
	rand    *rand.Rand
	deck    []Command       // the drivers that start next
	retired map[string]bool // commands that have not succeeded, by name; they do not start again
	cut     bool            // a command did not end by itself
	driven  int             // drivers that have succeeded
	outlook outlook
	err     error

	singletonEnded bool
}

// New makes the working folder, and records the commands. It starts none.
func New(o Options) (*Composer, error) {
	c := &Composer{
		o: o, lines: record.NewWriter(o.Record), rand: rand.New(rand.NewPCG(o.Seed, 0)), retired: map[string]bool{}, kill: func(error) {},
		meter: meter{path: o.Dir.Path("served")}, endLoad: func() {}, killSuite: func() {},
	}
	if o.Work == nil {
		c.o.Work = func() (bool, int) { return true, 0 }
		c.o.BeginTry = func() {}
	}
	if o.WasSettling == nil {
		c.o.WasSettling = func(time.Time) bool { return false }
	}
	if o.Open == nil {
		c.o.Open = func(int64) []request.Record { return nil }
	}
	c.gate.paused = o.Paused
	c.results.Ignore(o.Tests.Ignored...)
	var chosen []runfolder.Command
	for _, command := range o.Commands {
		chosen = append(chosen, command.Command)
	}
	if o.hasSuite() {
		chosen = append(chosen, runfolder.SuiteCommand(runfolder.First), runfolder.SuiteCommand(runfolder.ParallelDriver), runfolder.SuiteCommand(runfolder.Eventually))
	}
	if err := errors.Join(o.Dir.Make(runfolder.CommandsWork), c.meter.create(), c.lines.Write(runfolder.CommandsEntry{Chosen: chosen})); err != nil {
		return nil, err
	}
	var err error
	c.Quiet, err = newQuiet(o.Dir.Path("quiet"), func(q runfolder.Quiet) { c.write(runfolder.CommandsEntry{Quiet: &q}) })
	inServices := o.SuiteService != nil || slices.ContainsFunc(chosen, func(c runfolder.Command) bool { return c.Service != "" })
	if err == nil && inServices { // services have users of their own
		if err = errors.Join(os.Chmod(c.Quiet.dir, 0o777|os.ModeSticky), os.Chmod(o.Dir.Path(runfolder.CommandsWork), 0o777)); err != nil {
			c.Quiet.stop()
		}
	}
	return c, err
}

func (c *Composer) write(e runfolder.CommandsEntry) {
	err := c.lines.Write(e)
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil && c.err == nil {
		c.err = fmt.Errorf("write %s: %w", runfolder.CommandsFile, err)
	}
}

// First runs the first_ command, if there is one. It returns an error unless that succeeds.
func (c *Composer) First(ctx context.Context) error {
	for _, command := range ofKind(c.o.Commands, runfolder.First) {
		endWait := c.o.Doing.Wait(command.String(), c.o.Timeout)
		x := c.runAlone(ctx, command, nil)
		endWait()
		if x.Outcome != runfolder.Succeeded {
			return fmt.Errorf("%s did not succeed, so no other command ran", command)
		}
	}
	return nil
}

// runAlone runs a command within the time limit.
func (c *Composer) runAlone(ctx context.Context, command Command, started func()) runfolder.Execution {
	ctx, cancel := context.WithTimeoutCause(ctx, c.o.Timeout, hungError(c.o.Timeout))
	defer cancel()
	return c.execute(ctx, command, 0, started)
}

// Begin starts the drivers and the anytime_ commands. They are killed when ctx ends.
func (c *Composer) Begin(ctx context.Context) {
	if c.endLoad = c.recordLoad(); c.o.hasSuite() {
		c.beginSuite(ctx)
	}
	ctx, c.kill = context.WithCancelCause(ctx)
	c.flood = func() error { return c.startFlood(ctx) }
	for _, command := range ofKind(c.o.Commands, runfolder.SingletonDriver) {
		c.lanes.Go(func() { c.runInTurn(ctx, command, 0) })
	}
	for _, command := range ofKind(c.o.Commands, runfolder.Anytime) {
		c.lanes.Go(func() {
			c.repeat(ctx, 0, anytimePause, func() (Command, bool) { return command, !c.isRetired(command) })
		})
	}
	for lane := range c.o.Parallel {
		c.lanes.Go(func() { c.repeat(ctx, 1+lane, c.o.Pause, c.nextDriver) })
	}
}

// anytimePause is the mean time between two runs of an anytime_ command.
const anytimePause = 200 * time.Millisecond

// repeat runs one command after the other, until next has none or Finish is called.
func (c *Composer) repeat(ctx context.Context, lane int, pause time.Duration, next func() (Command, bool)) {
	for {
		command, ok := next()
		if !ok || !c.runInTurn(ctx, command, lane) {
			return
		}
		c.mu.Lock()
		long := time.Duration(c.rand.Int64N(2*int64(pause) + 1))
		c.mu.Unlock()
		c.gate.sleep(ctx, long)
	}
}

// runInTurn runs a command as soon as the others allow it. It returns false if no more commands may start.
func (c *Composer) runInTurn(ctx context.Context, command Command, lane int) bool {
	if !c.gate.enter(ctx, command.Kind) {
		return false
	}
	defer c.gate.leave(command.Kind)
	if !c.isRetired(command) {
		c.execute(ctx, command, lane, nil)
	}
	return true
}

// nextDriver deals the repeated drivers in random order, each once before any comes again.
func (c *Composer) nextDriver() (Command, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.deck) == 0 {
		c.deck = slices.DeleteFunc(ofKind(c.o.Commands, runfolder.ParallelDriver, runfolder.SerialDriver), func(d Command) bool { return c.retired[d.Name] })
		c.rand.Shuffle(len(c.deck), func(i, j int) { c.deck[i], c.deck[j] = c.deck[j], c.deck[i] })
	}
	if len(c.deck) == 0 {
		return Command{}, false
	}
	next := c.deck[0]
	c.deck = c.deck[1:]
	return next, true
}

func (c *Composer) isRetired(command Command) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.retired[command.Name]
}

// Finish calls EndLoad, and runs the last checks one after the other: the eventually_ commands and, if no command but the suite had to be
// killed, the finally_ commands.
func (c *Composer) Finish(ctx context.Context) {
	cut := c.EndLoad(ctx)
	last := ofKind(c.o.Commands, runfolder.Eventually)
	if !cut {
		last = append(last, ofKind(c.o.Commands, runfolder.Finally)...)
	}
	defer c.announceChecks()()
	c.runLast(ctx, last)
}

// EndLoad ends the drivers, and runs the suite and each anytime_ command once more. All faults must have ended. It reports whether a
// command had to be killed. Until BeginAgain, a second call does nothing more.
func (c *Composer) EndLoad(ctx context.Context) (cut bool) {
	if c.gate.isClosed() {
		return c.wasCut()
	}
	c.EndDrivers()
	if c.o.hasSuite() {
		c.finishSuite(ctx)
	}
	cut = c.wasCut()
	defer c.announceChecks()()
	for _, command := range ofKind(c.o.Commands, runfolder.Anytime) {
		if ctx.Err() == nil && !c.isRetired(command) {
			c.runHurried(ctx, command)
		}
	}
	return cut
}

// EndDrivers lets the commands that run get to their end, and starts no further ones.
func (c *Composer) EndDrivers() {
	c.Quiet.Allow()
	c.gate.close()
	grace, why := c.grace()
	kill := c.kill
	timer := time.AfterFunc(grace, func() { kill(why) })
	defer timer.Stop()
	endWait := c.waitForLoad(grace)
	c.lanes.Wait()
	endWait()
	c.endLoad()
}

// waitForLoad shows the user that the commands which still run have a time to end.
func (c *Composer) waitForLoad(grace time.Duration) (end func()) {
	if c.o.hasSuite() {
		return c.o.Doing.Linger("waiting for the present pass of the suite to end, " + activity.About(c.suiteTime))
	}
	return c.o.Doing.Wait("the drivers to end", grace)
}

func (c *Composer) announceChecks() (end func()) {
	return c.o.Doing.Linger("making the final checks, at most " + activity.Span(c.o.Timeout) + " for each try")
}

func (c *Composer) wasCut() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.cut
}

// grace returns how long the running commands may go on after the faults, and why they are killed then. Only an eventually_ command
// allows killing them, and a finally_ command is worth waiting for.
func (c *Composer) grace() (time.Duration, error) {
	const short = 3 * time.Second
	has := func(kind runfolder.CommandKind) bool { return len(ofKind(c.o.Commands, kind)) > 0 }
	switch {
	case !has(runfolder.Eventually):
		return c.o.Timeout, hungError(c.o.Timeout)
	case has(runfolder.Finally):
		return c.o.Timeout, context.Canceled
	}
	return min(short, c.o.Timeout), context.Canceled
}

// Stop kills the commands that still run. It returns the first error in recording them.
func (c *Composer) Stop() error {
	c.gate.close()
	c.kill(context.Canceled)
	c.killSuite()
	c.lanes.Wait()
	c.endLoad()
	c.Quiet.stop()
	c.starting.Lock()
	_ = c.scratch.remove() // what stays in a temporary folder is no reason to lose the verdict
	c.starting.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

// Pause keeps drivers from starting. Those that run continue.
func (c *Composer) Pause() { c.gate.change(func() { c.gate.paused = true }) }

// IsPaused reports whether drivers are kept from starting.
func (c *Composer) IsPaused() bool {
	c.gate.mu.Lock()
	defer c.gate.mu.Unlock()
	return c.gate.paused
}

// IsDrained reports whether no driver runs, and none may start.
func (c *Composer) IsDrained() bool {
	c.gate.mu.Lock()
	defer c.gate.mu.Unlock()
	return c.gate.paused && c.gate.drivers == 0
}

// Resume ends a pause.
func (c *Composer) Resume() { c.gate.change(func() { c.gate.paused = false }) }

// Drain waits until no driver runs. It must be called after Pause.
func (c *Composer) Drain(ctx context.Context) error {
	if !c.gate.await(ctx, func() bool { return c.gate.drivers == 0 }) {
		return fmt.Errorf("wait for the drivers to end: %w", ctx.Err())
	}
	return nil
}

// Driven returns how many drivers have succeeded.
func (c *Composer) Driven() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.driven
}

// AwaitDriven waits until more than n drivers have succeeded, or ctx ends. It returns at once if no drivers are repeated.
func (c *Composer) AwaitDriven(ctx context.Context, n int) {
	if c.o.hasSuite() || len(ofKind(c.o.Commands, runfolder.ParallelDriver, runfolder.SerialDriver)) > 0 {
		c.gate.await(ctx, func() bool { return c.Driven() > n })
	}
}

// OnlyDrives reports whether no command but a driver can look at the system after a fault.
func (c *Composer) OnlyDrives() bool {
	return !c.o.hasSuite() && len(ofKind(c.o.Commands, runfolder.Anytime, runfolder.Eventually, runfolder.Finally)) == 0
}

// HasLastChecks reports whether there is an eventually_ or a finally_ command.
func (c *Composer) HasLastChecks() bool {
	return len(ofKind(c.o.Commands, runfolder.Eventually, runfolder.Finally)) > 0
}

// Exhausted reports whether no command runs or will run: the only one was a singleton driver, and it has ended.
func (c *Composer) Exhausted() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.singletonEnded && c.OnlyDrives()
}
