package launch

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"path/filepath"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/report/dashboards"
	"whitewater/internal/report/sweep"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
	"whitewater/internal/trial"
	"whitewater/internal/trial/known"
	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos/ctl"
	"whitewater/pkg/harness/load"
)

// Choices are what a user has asked for. The zero value of a field is its default.
type Choices struct {
	Variant
	Command    string // the subcommand, with the words that name the system, such as "test etcd"
	Machines   string // MachinesAuto, on or off
	NoMachines string // why the caller cannot use machines
	Bin        string // folder with the nodes' program
	TokenFile  string // file with the proxy's token
	Seed       uint64
	Out        string        // folder for results
	KeepData   bool          // the nodes' data also stays after a pass
	Control    bool          // a failure gets control runs
	Standing   bool          // the system only stays up, so no tests run
	Holder     *trial.Holder // keeps the nodes of a failed run; may be nil
	Parallel   int
	Count      int // how often Run runs each scenario; 0: once
	Tries      int // maximum number of tries while a scenario's verdict is unknown
	StepPause  time.Duration
	Settings   []sweep.Setting // each scenario runs with each combination of these values
	Notes      map[int]string  // notes about the lab, by number
	Skipped    int             // scenarios that the caller has left out; for the summary

	KnownFindings string // the file with the findings that the user accepts

	Driver load.Driver              // replaces the driver that the system file names
	Proxy  []string                 // starts the proxy in a program that is not the harness; nothing is then looked up beside it
	Again  func(seed uint64) string // returns the command that repeats a run, if that is not Command
	Watch  func(runner.Live) (runner.Observer, error)
}

// Flags returns the flags that change the system, as the user types them.
func (c Choices) Flags() string {
	if cmp.Or(c.Machines, MachinesAuto) == MachinesAuto {
		return c.flags()
	}
	return c.flags() + " --machines=" + c.Machines
}

// Launcher is a system that is ready to run. Several goroutines may call Judge.
type Launcher struct {
	Choices                  // with a seed, and with the reason why the nodes have no machines
	System    *system.System // asks for machines only if it gets them
	Programs  Programs
	Scenarios []Scenario    // those that can run
	Templates []string      // of the system's tests
	Trials    *trial.Trials // makes every run
	Accepted  known.List    // from KnownFindings

	images     *image.Cache      // stays open as long as the launcher exists; nil without images
	hasIndex   bool              // Run will write a page that lists the reports
	dashboards *dashboards.Relay // nil: nobody watches
}

// New resolves the choices for a system, which it changes. It tells "out" what will not run as asked. "scenarios" is nil if the caller
// brings plans of its own.
func New(c Choices, sys *system.System, scenarios []Scenario, out io.Writer) (_ *Launcher, err error) {
	s := &Launcher{Choices: c, System: sys}
	s.Seed = Seed(c.Seed)
	if err := c.Apply(sys); err != nil {
		return nil, err
	}
	if err := s.addSecretsOfTests(); err != nil {
		return nil, err
	}
	if s.Accepted, err = known.Read(c.KnownFindings); err != nil {
		return nil, err
	}
	for _, warning := range sys.Warnings {
		fmt.Fprintln(out, shell.Visible(warning))
	}
	if err := s.chooseMachines(out); err != nil {
		return nil, err
	}
	if err := s.pinImages(out); err != nil {
		return nil, err
	}
	if err := s.readTests(out); err != nil {
		return nil, err
	}
	if scenarios != nil {
		if err := s.keepSupported(scenarios, out); err != nil {
			return nil, err
		}
	}
	if s.TokenFile, err = tokenFile(c.TokenFile); err != nil {
		return nil, err
	}
	if s.Programs, err = findPrograms(c.Bin, c.Proxy, s.System); err != nil {
		return nil, err
	}
	s.Trials = trial.New(&trial.Processes{Shared: s.Options(runner.Options{}), Accepted: s.Accepted}, s.System)
	if scenarios != nil {
		err = s.keepInstalled(out)
	}
	return s, err
}

// Seed returns the given seed, or for 0 a new one. That has 32 bits, which are easier to copy.
func Seed(given uint64) uint64 { return cmp.Or(given, 1+rand.Uint64N(math.MaxUint32)) }

// tokenFile checks the token in a file. It returns an absolute path, because the proxy runs in another folder.
func tokenFile(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	if _, err := bearer.ReadFile(path); err != nil {
		return "", shell.Usage("--%s: %w", ctl.TokenFlag, err)
	}
	return filepath.Abs(path)
}

// Options adds what all runs share to the options of one: its folder, its seed and the like.
func (s *Launcher) Options(o runner.Options) runner.Options {
	o.System, o.NoMachines, o.Driver = s.System, s.NoMachines, s.Driver
	o.Tools = runner.Tools{Bin: s.Programs.Dir, ProxyCommand: s.Programs.Proxy, TokenFile: s.TokenFile}
	return o
}

// Typed returns the launcher's command as the user types it.
func (s *Launcher) Typed() string {
	return fmt.Sprintf("%s%s %s%s", s.Assignments(), shell.Program(), s.Command, s.Flags())
}
