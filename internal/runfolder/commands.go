package runfolder

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"time"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
)

// The files of the user's test commands.
const (
	CommandsFile = "commands.jsonl" // a [CommandsEntry] in each line
	CommandsDir  = "clients"        // their output
	CommandsWork = "work"           // in CommandsDir: their working folder
)

// DriverRuns is the key in [Result.Load] of a run without clients. It counts the drivers that have succeeded.
const DriverRuns = "driver"

// CommandKind is the prefix of a test command's name, which says when it runs.
type CommandKind string

// The kinds of test commands.
const (
	First           CommandKind = "first_"
	ParallelDriver  CommandKind = "parallel_driver_"
	SerialDriver    CommandKind = "serial_driver_"
	SingletonDriver CommandKind = "singleton_driver_"
	Anytime         CommandKind = "anytime_"
	Eventually      CommandKind = "eventually_"
	Finally         CommandKind = "finally_"
)

// CommandKinds returns all kinds, in the order in which they begin.
func CommandKinds() []CommandKind {
	return []CommandKind{First, ParallelDriver, SerialDriver, SingletonDriver, Anytime, Eventually, Finally}
}

// Drives reports whether commands of this kind are load.
func (k CommandKind) Drives() bool {
	return k == ParallelDriver || k == SerialDriver || k == SingletonDriver
}

// Checks reports whether commands of this kind are checks. A singleton driver is a whole test, with load and checks.
func (k CommandKind) Checks() bool {
	return k == SingletonDriver || k == Anytime || k == Eventually || k == Finally
}

// Command is a test command.
type Command struct {
	Service  string      `json:"service,omitempty"`  // in which it runs; "": none
	Template string      `json:"template,omitempty"` // its subfolder; "": none
	Name     string      `json:"name"`               // of its file
	Kind     CommandKind `json:"kind"`
	Suite    bool        `json:"suite,omitempty"` // see [SuiteCommand]
}

// SuiteCommand returns the user's suite in one of its three parts: First, ParallelDriver or Eventually.
func SuiteCommand(part CommandKind) Command {
	when := map[CommandKind]string{First: "before", ParallelDriver: "during", Eventually: "after"}
	return Command{Name: "suite-" + when[part] + "-faults", Kind: part, Suite: true}
}

// String returns the command's path within the folder of the tests, after the name of its service.
func (c Command) String() string { return path.Join(c.Service, c.Template, c.Name) }

// Outcome says how a test command has ended. It is "" while the command runs.
type Outcome string

// The outcomes of test commands.
const (
	Succeeded  Outcome = "succeeded"
	Failed     Outcome = "failed"      // by itself, with an exit code other than 0, by a signal, or in a suite's report
	Tolerated  Outcome = "tolerated"   // a suite or a last check has failed, and may be tried again
	Killed     Outcome = "killed"      // by the harness, as the convention allows, or because the run was cut short
	Hung       Outcome = "hung"        // the harness killed it after its time limit
	NotStarted Outcome = "not-started" // it, or a program that it calls, cannot be started
	NoMemory   Outcome = "no-memory"   // the kernel killed it
)

// Execution is one run of a test command. Times are CLOCK_MONOTONIC nanoseconds.
type Execution struct {
	Number int `json:"number"` // from 0, in the order of the starts
	Command
	Round   int     `json:"round,omitempty"` // how many checkpoints the run had passed
	Seed    uint32  `json:"seed"`
	From    int64   `json:"from"`
	To      int64   `json:"to,omitempty"`
	Outcome Outcome `json:"outcome,omitempty"`
	Answers Answers `json:"answers,omitzero"` // only of a suite and of a last check: to all commands while it ran

	Test string    `json:"test,omitempty"` // the only one of the suite that was to run
	Seen suite.Try `json:"seen,omitzero"`  // only of a suite

	// These are set only for a last check.
	Idle    bool `json:"idle,omitempty"`    // until its end, the system had done nothing new since the last skip, or since the last checks began
	Removed int  `json:"removed,omitempty"` // its requests that took data away
	Early   bool `json:"early,omitempty"`   // it began while the system still had time to notice a forgotten connection, or to catch up after a dead one

	Ended Outcome `json:"ended,omitempty"` // with Tolerated: the outcome that counts if no other try follows

	// These are set only if it has not succeeded.
	How  string   `json:"how,omitempty"`  // such as "exit status 1"
	Said string   `json:"said,omitempty"` // the cause that it has printed, or else its last words
	Last []string `json:"last,omitempty"` // the last lines of its output
	Logs string   `json:"logs,omitempty"` // stands in front of stdout.log and stderr.log, in CommandsDir

	Printed []string `json:"printed,omitempty"` // of a check that has failed: one line of each kind in its output
}

// Quiet is a time without faults that a test command has asked for.
type Quiet struct {
	From int64         `json:"from"`
	For  time.Duration `json:"for"`
}

// CommandsEntry is one line of CommandsFile. It has exactly one of its fields.
type CommandsEntry struct {
	Chosen    []Command       `json:"chosen,omitempty"`    // the commands of this run
	Execution *Execution      `json:"execution,omitempty"` // replaces an earlier entry with the same number
	Quiet     *Quiet          `json:"quiet,omitempty"`
	Load      *LoadPeriod     `json:"load,omitempty"`
	Unserved  *LoadPeriod     `json:"unserved,omitempty"`
	Astray    int             `json:"astray,omitempty"`
	Attempt   *attempt.Record `json:"attempt,omitempty"`
	Selection *Selection      `json:"selection,omitempty"`
}

// Commands is what the test commands of a run have done.
type Commands struct {
	Chosen     []Command
	Executions []Execution // by number
	Attempts   []attempt.Record
	Selection  Selection
	Quiet      []Quiet
	Load       []LoadPeriod // in order; only those with requests
	Unserved   *LoadPeriod  // the time for recovery, if the drivers were refused throughout
	Astray     int          // calls of the drivers that found no listener or no route
}

// Commands reads what the test commands have done. A run without any has the zero value.
func (f *Folder) Commands() (Commands, error) {
	var c Commands
	var gap error
	err := Each(f, CommandsFile, func(e CommandsEntry) {
		switch x := e.Execution; {
		case e.Quiet != nil:
			c.Quiet = append(c.Quiet, *e.Quiet)
		case e.Load != nil:
			c.Load = append(c.Load, *e.Load)
		case e.Unserved != nil:
			c.Unserved = e.Unserved
		case e.Selection != nil:
			c.Selection = *e.Selection
		case e.Astray > 0:
			c.Astray = e.Astray
		case e.Attempt != nil && c.addAttempt(*e.Attempt):
		case e.Attempt != nil:
			gap = errors.New(f.Path(CommandsFile) + " is damaged: it lacks a run of the suite")
		case x == nil:
			c.Chosen = append(c.Chosen, e.Chosen...)
		case x.Number == len(c.Executions):
			c.Executions = append(c.Executions, *x)
		case x.Number >= 0 && x.Number < len(c.Executions):
			c.Executions[x.Number] = *x
		default:
			gap = errors.New(f.Path(CommandsFile) + " is damaged: it lacks a command")
		}
	})
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	return c, errors.Join(err, gap)
}

// addAttempt gives its runs what their executions have seen. It reports whether it has found them all.
func (c *Commands) addAttempt(r attempt.Record) bool {
	for i, run := range r.Runs {
		if run.Execution < 0 || run.Execution >= len(c.Executions) {
			return false
		}
		r.Runs[i].Try = c.Executions[run.Execution].Seen
	}
	c.Attempts = append(c.Attempts, r)
	return true
}

// IsLast reports whether commands of this kind run only after all faults.
func (k CommandKind) IsLast() bool { return k == Eventually || k == Finally }

// StartName names the folder with the assertions of the execution.
func (x Execution) StartName() string { return fmt.Sprintf("%s.%d", x.Name, x.Number) }
