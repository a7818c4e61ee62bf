package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// maxExecutions limits how many successful runs of one command a Run keeps.
const maxExecutions = 5000

// Command is one of the user's test commands, and its runs.
type Command struct {
	Name       string      `json:"name"`
	Text       string      `json:"text"` // how often it ended in which way
	Succeeded  int         `json:"succeeded"`
	Executions []Execution `json:"executions"` // by their start; of many successful ones, only a sample

	once bool // its kind is not repeated
}

// Execution is one run of a test command.
type Execution struct {
	From    time.Duration `json:"from"`
	To      time.Duration `json:"to"`
	Outcome string        `json:"outcome"` // succeeded, failed, killed, hung, not-started or no-memory
}

// CommandsSucceeded returns how often test commands have succeeded.
func (r *Run) CommandsSucceeded() (n int) {
	for _, c := range r.Commands {
		n += c.Succeeded
	}
	return n
}

// commands reads what the test commands did.
func (r *reader) commands() {
	all, err := r.folder.Commands()
	if err != nil {
		r.run.missing("The record of the test commands is incomplete: %v.", err)
	}
	sys, err := r.folder.System()
	if r.run.NoLoad = err == nil && sys.Has(system.NoLoad); len(all.Chosen) == 0 {
		return
	}
	r.run.OnlyCommands = err == nil && !sys.Has(system.Clients)
	for _, c := range all.Chosen {
		r.run.Commands = append(r.run.Commands, r.command(c, all.Executions))
	}
	for _, q := range all.Quiet {
		from := r.since(q.From)
		to := max(from, min(from+q.For, r.since(r.course.At)))
		if last := len(r.run.Quiet) - 1; last >= 0 && from <= r.run.Quiet[last].To {
			r.run.Quiet[last].To = max(r.run.Quiet[last].To, to)
		} else {
			r.run.Quiet = append(r.run.Quiet, Range{from, to})
		}
	}
}

func (r *reader) command(of runfolder.Command, all []runfolder.Execution) Command {
	c := Command{Name: of.String(), Executions: []Execution{}}
	c.once = !slices.Contains([]runfolder.CommandKind{runfolder.ParallelDriver, runfolder.SerialDriver, runfolder.Anytime}, of.Kind)
	own := slices.DeleteFunc(slices.Clone(all), func(x runfolder.Execution) bool { return x.Command != of })
	every, counts := 1+len(own)/maxExecutions, map[runfolder.Outcome]int{}
	for i, x := range own {
		outcome := cmp.Or(x.Outcome, runfolder.Killed) // together with the harness
		if counts[outcome]++; outcome != runfolder.Succeeded || i%every == 0 {
			c.Executions = append(c.Executions, Execution{r.since(x.From), r.since(cmp.Or(x.To, max(x.From, r.course.At))), string(outcome)})
		}
	}
	if every > 1 {
		r.run.missing("The timeline shows only 1 in %d of the successful runs of %s.", every, of)
	}
	var words []string
	for _, outcome := range []runfolder.Outcome{
		runfolder.Succeeded, runfolder.Failed, runfolder.Tolerated, runfolder.Hung, runfolder.Killed, runfolder.NoMemory, runfolder.NotStarted,
	} {
		if counts[outcome] > 0 {
			words = append(words, endingOf(string(outcome))+" "+plural.Count(counts[outcome], "time"))
		}
	}
	c.Text, c.Succeeded = cmp.Or(strings.Join(words, ", "), "did not run"), counts[runfolder.Succeeded]
	return c
}

// endingOf returns the words that follow the name of a command with this outcome.
func endingOf(outcome string) string {
	return cmp.Or(map[runfolder.Outcome]string{
		runfolder.Killed: "was killed by the harness", runfolder.NotStarted: "could not be started", runfolder.NoMemory: "ran out of memory",
		runfolder.Tolerated: "had an allowed failure",
	}[runfolder.Outcome(outcome)], outcome)
}

// commandMoments returns the ends of the commands that run once or again after a skip, and the quiet periods. A failure has a moment of its own.
func (r *Run) commandMoments() (all []Moment) {
	for _, c := range r.Commands {
		for i, x := range c.Executions {
			if c.once && (i == 0 || i == len(c.Executions)-1 && len(r.Skips) > 0) && x.Outcome != string(runfolder.Failed) {
				all = append(all, Moment{x.To, "clients", fmt.Sprintf("%s %s after %s.", c.Name, endingOf(x.Outcome), seconds(x.To-x.From))})
			}
		}
	}
	for _, q := range r.Quiet {
		all = append(all, Moment{q.From, "healed", fmt.Sprintf("A quiet period of %s began, which a test command had asked for.", seconds(q.To-q.From))})
	}
	return all
}
