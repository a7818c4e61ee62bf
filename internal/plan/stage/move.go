package stage

import (
	"math/rand/v2"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// Move is one way in which a hunt draws a fault.
type Move struct {
	Weight int            // how often it is drawn, beside the other moves; a kill has 5
	Draw   func(*Episode) // draws the parameters, and starts the fault. A heal ends it.

	Needs      []system.Ability
	LeastNodes int
	OnDisk     bool   // it needs disks that can fail
	OnClock    bool   // it needs clocks that can be moved
	OnRate     bool   // they must also be able to drift
	Companion  string // a kind of fault that it needs, which --faults chooses with it
	// Unfair says why a system need not survive it; nil or "": it must.
	Unfair func(*system.System) string

	Halts      bool // its nodes do not run while it lasts
	Forgets    bool // its nodes start again from their files
	Cuts       bool // they cannot take part while it lasts
	BreaksDisk bool // calls on files may hang or fail while it lasts
	OfServices bool // only plans for unlike nodes have it
	Creeps     bool // it sets in so slowly that no node reacts
	Graceful   bool // it demands a clean exit, which a broken disk prevents
	Alone      bool // it begins only while no fault is active
	AtPoint    bool // it aims at a Point
	AtFunction bool // it aims at one of Scene.Functions
	Stays      bool // no heal ends it
	Latent     bool // it shows only after its end, when the others depend on its nodes
	InJepsen   bool // Jepsen has it, too, so the fixed strategy draws it
}

// Episode is a fault from its beginning to its end, while a [Move] draws it.
type Episode struct {
	Timeline
	Dice
	Scene

	Among  []string      // if set before Aim or Bind, and the nodes are unlike: the services that the fault can hit
	Target string        // the kind of nodes that it aims at, such as leader
	Bound  string        // the name of these nodes; "": none
	Within time.Duration // how long the fault may take to start; 0: the usual time

	Errs       bool // its nodes may exit, and a fault that ends them would then meet nothing
	FailsCalls bool // a power loss of its nodes follows it
}

// Scene is what a plan is like when an episode begins.
type Scene struct {
	Scope
	System   *system.System // it spares the services outside the scope
	Nodes    int            // in the scope
	Points   []Point        // those that earlier runs have reached
	Without  []string       // the kinds of faults that the user has left out
	Unguided bool           // no fault follows what the nodes do
	Aimed    bool           // the course of the plan has chosen its target
	Rotating bool           // some minority is always cut off

	Functions Functions

	Overlaps     bool // another episode is active
	DiskBroken   bool // one of them has BreaksDisk
	CrashedFirst bool // the plan has a fault at the first start
}

// Point is a call on a file, and how many plans have aimed at it.
type Point struct {
	runfolder.Point
	Tried    int
	Services []string // those that have passed it; none: not known, or the system has none
	// Of the runs that have watched disks since it is known, so many have passed it often, and so many have not.
	Often, Seldom int
}

// Note takes the number of times that a run has passed the point.
func (p *Point) Note(passes int) {
	const often = 20
	if passes >= often {
		p.Often++
	} else {
		p.Seldom++
	}
}

// IsRare reports whether nodes seldom pass the point, and no step can make them.
func (p Point) IsRare() bool { return p.During == "" && p.Seldom > 3*p.Often }

// IsSteady reports whether nodes pass the point all the time, whatever their settings.
func (p Point) IsSteady() bool { return p.During == "" && p.Often >= 6*p.Seldom }

// Timeline adds the steps of one episode to a plan. Its numbers for times are multiples of the system's failover time.
type Timeline interface {
	// Aim draws a selector that is none of these targets. Start then gives its nodes the name Bound.
	Aim(but ...string) string
	// Bind is like Aim for a fault whose step cannot name its nodes. It returns Bound.
	Bind(but ...string) string
	// Start adds a fault that ends with the episode.
	Start(Fault)
	// Add adds a fault that does not end.
	Add(Fault)
	// AddFirst adds a fault of the first start.
	AddFirst(Fault)
	// MaybeOneProcess sometimes limits the last fault to one process of its nodes.
	MaybeOneProcess()
	// MaybePin often lets some clients stay with the episode's node.
	MaybePin()
	// Pause delays the next step by a time that Between draws.
	Pause(least, most float64)
	// Await waits for a limited time until operations have succeeded.
	Await(ops int, most float64)
	// Between draws a time. Each order of magnitude is equally likely.
	Between(least, most float64) time.Duration
	// Times returns a time.
	Times(float64) time.Duration
}

// Dice makes random choices.
type Dice struct{ *rand.Rand }

// Chance returns true with the probability p.
func (d Dice) Chance(p float64) bool { return d.Float64() < p }

// OneOf returns one of the choices. A choice that is listed twice is twice as likely.
func OneOf[T any](d Dice, choices ...T) T { return choices[d.IntN(len(choices))] }
