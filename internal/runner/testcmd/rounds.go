package testcmd

import (
	"context"

	"whitewater/internal/runfolder"
)

// outlook is what the commands so far mean for a further round.
type outlook struct {
	round  int  // see [runfolder.Execution.Round]
	failed bool // a command has ended badly for good
	wavers bool // the suite has not passed often enough in a row, but now and then
	wrote  bool // a last check has changed something
}

func (o *outlook) note(x runfolder.Execution) {
	switch x.Outcome {
	case runfolder.Succeeded, runfolder.Tolerated, runfolder.Killed:
	default:
		o.failed = true
	}
	o.wrote = o.wrote || IsCheckThatWrote(x)
}

// IsCheckThatWrote reports whether an execution is that of a last check, and has changed something as far as its requests show.
func IsCheckThatWrote(x runfolder.Execution) bool {
	return x.Kind.IsLast() && !x.Suite && x.Removed+x.Answers.Writes+x.Answers.MaybeWrites > 0
}

// Wavers reports whether the suite has failed in a way that may be its own flakiness.
func (c *Composer) Wavers() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.outlook.wavers
}

// HaveAllPassed reports whether no command has ended badly for good, apart from a suite that wavers.
func (c *Composer) HaveAllPassed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.outlook.failed
}

// HasCheckWritten reports whether a last check has changed something.
func (c *Composer) HasCheckWritten() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.outlook.wrote
}

// CanBeginAgain reports whether the load and the checks of another round would mean as much as those of the first.
func (c *Composer) CanBeginAgain() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	lacksFinally := c.cut && len(ofKind(c.o.Commands, runfolder.Finally)) > 0
	return !c.outlook.wrote && !lacksFinally && len(ofKind(c.o.Commands, runfolder.SingletonDriver)) == 0
}

// BeginAgain is Begin for another round, after Finish.
func (c *Composer) BeginAgain(ctx context.Context) {
	c.kill(context.Canceled) // only the contexts are left
	c.killSuite()
	c.mu.Lock()
	c.outlook.round++
	clear(c.retired) // Finish has killed them
	c.mu.Unlock()
	c.gate.change(func() { c.gate.closed = false })
	c.Begin(ctx)
}

func (c *Composer) presentRound() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.outlook.round
}
