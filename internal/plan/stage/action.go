package stage

import (
	"context"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// Keyed is a value that a scenario file has under a key of its own: an [Action] or a [Reaction]. Its exported fields are plain data.
type Keyed interface {
	// Key returns its name in a scenario file, such as kill.
	Key() string
	// Does describes it for the console and for docs/reference/scenario-file.md.
	Does() string
	// Needs returns the abilities that a system must have for it.
	Needs() []system.Ability
	// Validate reports wrong values. v is its place in the file.
	Validate(v Value)
}

// Action is what a step does.
type Action interface {
	Keyed
	// Do carries the action out; for a fault, it starts it. It returns the nodes that it picked, for the step's key `as`.
	Do(ctx context.Context, s *Stage, st Step) ([]string, error)
}

// Fault is an action that disturbs the system until it is ended. Its Do calls [Stage.Begin] just before it acts.
type Fault interface {
	Action
	// Possible reports whether the fault can start on a node now.
	Possible(s *Stage, node cluster.Endpoint) bool
	// EndedBy returns the kind of step that ends the fault, besides a heal that names it.
	EndedBy() Ending
	// End undoes the fault, and adds the effects that only the fault can measure to e.
	End(ctx context.Context, s *Stage, e *Entry) error
	// Proof returns the effects that show that the fault has landed. Unless the step demands others, the run is unknown if the first is 0.
	Proof() []string
	// Words returns how reports speak of the fault.
	Words() Words
}

// Drawn is a fault with what a hunt must know about it. The list of all faults demands it.
type Drawn interface {
	Fault
	// Moves returns the ways in which a hunt draws the fault; nil: only scenarios have it.
	Moves() []Move
}

// Reaction is what a trigger can do.
type Reaction interface {
	Keyed
	// Changes returns the changes to make at the proxy. A fault that they add gets the given name, and lasts for the given time; 0: for ever.
	Changes(ctx context.Context, s *Stage, st Step, name string, lasts time.Duration) (chaos.Changes, error)
}

// Measuring is a fault that may last until the end of the run, so that End cannot measure its effect.
type Measuring interface {
	// Measure sets the effects that the fault has had so far.
	Measure(s *Stage, e *Entry)
}

// Outlasting is a fault whose effect may still grow after its end.
type Outlasting interface {
	Measuring
	Outlasts() bool
}

// OfMethod is a fault that can select messages by their method.
type OfMethod interface {
	// SelectedMethod returns the method; "" for any.
	SelectedMethod() string
}

// Counting is like [Measuring], for effects that must be asked from another process. That happens only if the run ends during the fault.
type Counting interface {
	// Count sets the effects that the fault has had so far.
	Count(ctx context.Context, s *Stage, e *Entry) error
}

// Harming is a fault that can do more to a disk than delay it.
type Harming interface {
	// Harms reports whether calls can fail, and whether a power loss can take data that was synced.
	Harms() (fails, loses bool)
}

// Slowing is a fault that can be so mild that the system stays healthy.
type Slowing interface {
	// OnlySlows reports whether the fault does nothing but delay.
	OnlySlows() bool
}

// Binding is an action that picks nodes, so that its step can have the key `as`.
type Binding interface{ Binds() bool }

// Stretchable is an action with times that depend on how fast the system is.
type Stretchable interface {
	// Stretched returns a copy whose times have passed through stretch.
	Stretched(stretch func(time.Duration) time.Duration) Action
}

// Ending is the kind of step that ends a fault.
type Ending string

// The ways in which faults end.
const (
	ByHeal    Ending = "heal"
	ByRestart Ending = "restart" // or start
	ByResume  Ending = "resume"
	ByJoin    Ending = "join" // the node starts again without data
	ByName    Ending = "name" // only a heal that names the fault ends it, or the end of the timeline
)

// Words say what a fault does, in the past tense. % stands for its nodes.
type Words struct {
	Began  string // as in "% was killed"
	During string // as in "% was down"
	Ended  string // as in "% was up again"
	// Harm ranks faults as the cause of lost data. A report blames the fault with the highest number.
	Harm int
}

// Step is what an action knows about the step that holds it.
type Step struct {
	ID      string             // seeds the step's random choices
	Name    string             // of the fault that the step begins
	As      string             // the name that later steps use for the picked nodes
	Process string             // the only process of its nodes that the action acts on; "": all
	Within  time.Duration      // how long the step may wait without progress
	Effect  map[string]float64 // the least effect of the fault; empty: see Fault.Proof
}

// Early is a fault that can act in the first start of the nodes. Its step must then be the first.
type Early interface{ InFirstStart() bool }

// Preparing is an action for which the cluster must be started in a certain way.
type Preparing interface{ Prepare(*cluster.Options) }
