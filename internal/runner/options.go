package runner

import (
	"context"
	"os"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/load"
)

// Options of one run. System, Dir and Bin are required.
type Options struct {
	System   *system.System
	Dir      string // folder for everything that the run writes; must be empty or missing
	Seed     uint64
	Try      int            // counts from 1; all earlier tries had the verdict unknown
	Again    string         // the command that repeats this run; for the result
	Progress func(Progress) // called five times a second; may be nil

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

	// NoMachines makes the nodes of a system that asks for machines use the proxy. It is the reason, which the report gives.
	NoMachines string

	// Hold takes over the running nodes after a failure, or after a start that has not succeeded. Decided is then asked only once, at the
	// end, and must report whether the run has failed. Hold may be nil.
	Hold func(Held)

	// NextRound is called after the timeline, and after each further round, as long as all is well. It sees the folder as it is then. It
	// returns the whole plan with more steps, or nil. After a fault, the new steps must begin with a checkpoint. NextRound may be nil.
	NextRound func(*runfolder.Folder) *plan.Plan

	Tools
	Manner

	socket *os.File                       // with Hold: see [attach.Listen]
	more   func(*runfolder.Folder) []byte // the text of what NextRound returns, fitted to the system
}

// Tools has the options that all runs of a command share. A child process gets them as they are.
type Tools struct {
	Bin          string   // folder with chaosproxy, and with programs that are not in PATH
	ProxyCommand []string // cluster.Options.ProxyCommand
	TokenFile    string   // file with the token of the proxy's control API; "": none
}

// Manner has the options that say how the steps, the suite and the checks run. A child process gets them as they are.
type Manner struct {
	StepPause time.Duration // pause between an await and the next action, for people who watch the run

	// Stepwise has NextRound called before the checks of a round, too, so that its steps need no checkpoint. If it returns the plan
	// unchanged, the checks are made, and it is called again with a folder that can be judged.
	Stepwise bool

	// OnlyTest is one of Learned.Tests, and takes the place of the suite in the whole run. It may be "".
	OnlyTest string

	// Remembered has the tests that an earlier list has run alone. The first step that runs each test skips them.
	Remembered []string

	Learned       Learned
	Salt          uint64        // gives other seeds to the test commands, while the run makes the same choices
	NoLastChecks  bool          // the run only observes the suite under faults, and is not judged
	StudyPatience time.Duration // see [StudyPlan]; 0: the run is no study
	StudyScope    suite.Scope
}

// Learned is what earlier runs of the system have shown.
type Learned struct {
	IgnoredTests []string // of the suite: they fail without faults, although it exits with 0
	Tests        []string // all others, if they were run one by one

	Steady      steady.State
	ChecksWrite bool // the last checks change the system, so checkpoints leave them out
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

// LoadObserver is an [Observer] that needs to know when the load ends, which is where the figures of a run end.
type LoadObserver interface {
	Observer
	LoadEnded() // may be called more than once
}
