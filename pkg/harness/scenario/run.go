package scenario

import (
	"context"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/pkg/harness/load"
)

// Options of one run. System, Dir and Bin are required.
type Options struct {
	System    *system.System
	Dir       string // folder for everything that the run writes; must be empty or missing
	Bin       string // folder with chaosproxy, and with programs that are not in PATH
	Seed      uint64
	TokenFile string         // file with the token of the proxy's control API; "": none
	Try       int            // counts from 1; all earlier tries had the verdict unknown
	StepPause time.Duration  // pause between an await and the next action, for people who watch the run
	Again     string         // the command that repeats this run; for the result
	Progress  func(Progress) // called five times a second; may be nil

	// Decided reports whether the verdict is already certain, from what the folder holds so far. The run then ends. It is asked only while
	// the run waits for something, so that a run which is about to end anyway stays whole. With best_effort it is asked all along. It
	// may be nil.
	Decided func(context.Context, *runfolder.Folder) bool

	// Driver connects the clients to the nodes, instead of the driver that the system file names. It may be nil.
	Driver load.Driver

	// Switch carries the messages of a system for which [system.System.IsSwitched] holds. It is nil for all others.
	Switch cluster.Switch

	// Watch is called as soon as clients use the cluster. It may be nil.
	Watch func(Live) (Observer, error)

	ProxyCommand []string // cluster.Options.ProxyCommand

	// NoMachines makes the nodes of a system that asks for machines use the proxy. It is the reason, which the report gives.
	NoMachines string

	// Hold takes over the running nodes after a failure, or after a start that has not succeeded. Decided is then asked only once, at the
	// end, and must report whether the run has failed. Hold may be nil.
	Hold func(runner.Held)

	_ struct{} // so that fields must be named
}

// Run runs a scenario and judges it. If the context ends, the run is judged as far as it got. The result reports failures of the cluster.
// An error means that the harness failed, or that the nodes reject the flags of the scenario. All processes have ended when Run returns.
func Run(ctx context.Context, s *Scenario, o Options) (Result, error) {
	return trial.Execute(ctx, s, runner.Options{
		System:     o.System,
		Dir:        o.Dir,
		Seed:       o.Seed,
		Try:        o.Try,
		Again:      o.Again,
		Progress:   o.Progress,
		Decided:    o.Decided,
		Driver:     o.Driver,
		Switch:     o.Switch,
		Watch:      o.Watch,
		Tools:      runner.Tools{Bin: o.Bin, ProxyCommand: o.ProxyCommand, TokenFile: o.TokenFile},
		Manner:     runner.Manner{StepPause: o.StepPause},
		NoMachines: o.NoMachines,
		Hold:       o.Hold,
	})
}
