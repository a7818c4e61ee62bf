package judge

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// commandLog looks up the executions of the test commands. It judges nothing.
type commandLog struct {
	runfolder.Commands
	asPassed []int // the numbers of executions that count as successes: see [userSuite.passesButForLeftovers]
}

// succeeded returns the commands that have succeeded.
func (l *commandLog) succeeded() []runfolder.Execution {
	return slices.DeleteFunc(slices.Clone(l.Executions), func(x runfolder.Execution) bool { return !l.countsAsPassed(x) })
}

func (l *commandLog) countsAsPassed(x runfolder.Execution) bool {
	return hasSucceeded(x) || slices.Contains(l.asPassed, x.Number)
}

// isFinalFailure reports whether a command has ended badly, and has never passed as a last check.
func (l *commandLog) isFinalFailure(x runfolder.Execution) bool {
	bad := slices.Contains([]runfolder.Outcome{runfolder.Failed, runfolder.Hung, runfolder.NotStarted, runfolder.NoMemory}, x.Outcome)
	return bad && !(x.Kind.IsLast() && slices.ContainsFunc(l.triesOf(x), l.countsAsPassed))
}

func (l *commandLog) lastRound() int {
	if len(l.Executions) == 0 {
		return 0
	}
	return l.Executions[len(l.Executions)-1].Round
}

// counts says how often each command has succeeded, as in "parallel_driver_order 212, finally_count 1".
func (l *commandLog) counts() string {
	const most = 6
	counts := map[runfolder.Command]int{}
	for _, x := range l.succeeded() {
		counts[x.Command]++
	}
	var words []string
	for _, c := range l.Chosen {
		words = append(words, fmt.Sprintf("%s %d", c.Name, counts[c]))
	}
	if more := len(words) - most; more > 1 {
		words = append(words[:most], plural.Count(more, "more command"))
	}
	text := strings.Join(words, ", ")
	if template := l.Chosen[0].Template; template != "" {
		text = template + ": " + text
	}
	return text
}

// tryOf returns the execution of a command that a finding is about: its bad end, or a false assertion of a last check or a suite.
func (l *commandLog) tryOf(f check.Finding) (runfolder.Execution, bool) {
	var is func(runfolder.Execution) bool
	switch parts := strings.Split(f.Place.File, "/"); {
	case f.Check == plan.FindCommand && f.Kind == check.KindCommand:
		is = func(x runfolder.Execution) bool { return x.To == f.When && x.String() == f.Place.Code }
	case f.Check == plan.FindAssertions && len(parts) > 2 && parts[0] == runfolder.CommandsDir:
		is = func(x runfolder.Execution) bool { return x.Kind.IsLast() && x.StartName() == parts[2] }
	default:
		return runfolder.Execution{}, false
	}
	i := slices.IndexFunc(l.Executions, is)
	if i < 0 {
		return runfolder.Execution{}, false
	}
	return l.Executions[i], true
}

// triesOf returns the executions that have ended of the same command as one, and in the same round.
func (l *commandLog) triesOf(one runfolder.Execution) (tries []runfolder.Execution) {
	for _, x := range l.Executions {
		if x.Command == one.Command && x.Round == one.Round && x.To != 0 {
			tries = append(tries, x)
		}
	}
	return tries
}

// triesOfLastCheck returns all tries of the last check that a finding is about, and which of them it is about.
func (l *commandLog) triesOfLastCheck(f check.Finding) (tries []runfolder.Execution, at int, found bool) {
	x, found := l.tryOf(f)
	if !found || !x.Kind.IsLast() || x.Suite || x.To == 0 {
		return nil, 0, false
	}
	tries = l.triesOf(x)
	return tries, slices.IndexFunc(tries, func(other runfolder.Execution) bool { return other.Number == x.Number }), true
}

// wasTriedEarly reports whether another last check was still failing when a try began.
func (l *commandLog) wasTriedEarly(try runfolder.Execution) bool {
	return slices.ContainsFunc(l.Executions, func(other runfolder.Execution) bool {
		return other.Kind.IsLast() && other.Round == try.Round && other.Command != try.Command && other.From > try.From && other.Number > try.Number && hasSucceeded(other) &&
			l.triesOf(other)[0].Number < try.Number
	})
}

// suiteTries returns the executions of the suite that have ended.
// Of single tests, it has only those that have failed in an attempt: no other says anything about the whole suite.
func (l *commandLog) suiteTries() []runfolder.Execution {
	counts := func(x runfolder.Execution) bool {
		return x.Test == "" || (!hasSucceeded(x) && len(l.Attempts) > 0 && x.From >= l.Attempts[0].From)
	}
	return slices.DeleteFunc(slices.Clone(l.Executions), func(x runfolder.Execution) bool { return !x.Suite || x.To == 0 || !counts(x) })
}
