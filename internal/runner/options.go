package runner

import (
	"context"
	"os"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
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
	Hold func(Held)

	socket  *os.File                     // with Hold: see [attach.Listen]
	more    func(*runfolder.Folder) bool // see [WithRounds]
	private private
}

// private are the options that only the harness itself sets.
type private struct {
	Known         steady.State  // see [Knowing]
	Salt          uint64        // see [WithOtherSeeds]
	ChecksWrite   bool          // see [WithoutRepeatedChecks]
	StudyPatience time.Duration // see [Study]; 0: the run is no study
}

// Knowing returns the options with the steady state that earlier runs have learned.
func Knowing(o Options, known steady.State) Options {
	o.private.Known = known
	return o
}

// WithOtherSeeds returns the options for a run that makes the same choices, but gives other seeds to its test commands: others for each n.
func WithOtherSeeds(o Options, n int) Options {
	o.private.Salt = uint64(n)
	return o
}

// Progress is the current state of a run.
type Progress = stage.Progress

// Live is the cluster of a run, for an observer.
type Live struct {
	Cluster *cluster.Cluster
	Proxy   *chaos.Client
	Load    *load.Load
}

// Observer sees what a cluster does during a run. It must not change the cluster.
type Observer interface {
	Done(load.Operation) // is called after each operation of a client
	Progress(Progress)   // is called at each step, and five times a second
	Close()              // is called before the nodes end
}
