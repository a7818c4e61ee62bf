package draw

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Drawer makes plans for one system.
type Drawer struct {
	System    *system.System
	Workload  string           // "": any that the system's promises concern
	Templates []string         // of the system's tests
	Without   []string         // the kinds of faults and the actions that the user has left out: see [Choose]
	Asked     []request.Action // those that the user has named: plans have them even if nothing shows that they can happen
	// Unfair has the kinds of faults that the system does not have to survive, each with the reason.
	Unfair map[string]string
	// NoDisks and NoClocks say why this machine cannot fail the disks or move the clocks of the nodes; nil: it can.
	NoDisks, NoClocks error
	NoDrift           error // likewise, for the rates of clocks
	NoSkips           error // likewise, for skipping time

	// These are set while a plan is drawn.
	knowsFunctions bool
	scope          stage.Scope
}

// Known is what earlier runs have reached.
type Known struct {
	Points []stage.Point
	Lines  []string // regular expressions for lines that the nodes print now and then

	Effects   map[string]bool // for each kind of fault that has begun: whether it has ever had an effect
	Completed []string        // services that exit when their work is done

	Functions    stage.Functions
	SurveyChance float64 // that a plan looks which functions run

	Number   int // of the plan in its hunt, from 1
	Aims     []Aim
	Timeouts map[string]time.Duration // the longest time after which each service has given up a request

	InRounds  bool          // further rounds may follow the plan: see [Drawer.Round]
	SlowStart bool          // a start, or a restart, costs as much as many faults at requests
	SuiteTime time.Duration // of one run without faults
}

// Plan draws a plan.
func (d Drawer) Plan(seed uint64, known Known) (*plan.Plan, error) {
	t := d.timeline(seed, known)
	s := t.style
	t.drawSteps()
	s.cluster.Spares = t.spares
	return t.drawer.complete(s, t.steps, drawnFrom(seed), seed)
}

// timeline draws the style of a plan, and returns it without steps.
func (d Drawer) timeline(seed uint64, known Known) *timeline {
	d = d.scoped(source(seed, 60), known.Completed)
	d.knowsFunctions = len(known.Functions) > 0
	s := d.style(source(seed, 1))
	d.maybeHolding(source(seed, 50), &s)
	if d.System.Traits().Slow {
		s.load.Rate = cmp.Or(s.load.Rate, 400) / 4
	}
	r := source(seed, 40)
	if s.workload.AnyData && d.System.Has(system.Clients) {
		d.drawData(r, &s)
	}
	d.drawClients(r, &s)
	// A wait for a rare point is mostly in vain, unless an election leads nodes there.
	if !r.Chance(0.1) && (d.scope.Unlike || !d.System.Has(system.Leader, system.Elections) || r.Chance(0.6)) {
		known.Points = slices.DeleteFunc(slices.Clone(known.Points), stage.Point.IsRare)
	}
	// A hunt that is continued may have learned its aims with other flags.
	known.Aims = slices.DeleteFunc(slices.Clone(known.Aims), func(a Aim) bool { return !d.Draws(a.Then) })
	return &timeline{Dice: source(seed, 2), drawer: d, style: s, known: known, kind: source(seed, 70)}
}

func (t *timeline) drawSteps() {
	switch {
	case t.round == 0 && t.choosesLong():
		t.outlast()
	case t.choosesRequests(t.kind):
		t.failRequests()
	case t.choosesRest(t.kind):
		t.rest()
	default:
		t.fill()
	}
	if t.round == 0 && t.drawer.HasRounds() {
		t.awaitSteadyState()
	}
}

func drawnFrom(seed uint64) string { return fmt.Sprintf("Drawn by a hunt from the seed %d.", seed) }

func (d Drawer) complete(s style, steps []plan.Step, description string, seed uint64) (*plan.Plan, error) {
	p := &plan.Plan{
		Name: "hunt", Description: description,
		Cluster: s.cluster, Load: s.load, Timeline: steps, BestEffort: true, Expect: s.expect,
	}
	if d.System.Has(system.NoLoad) {
		p.Requires = yamlfile.Words{string(system.NoLoad)}
	}
	if d.System.Has(system.TestCommands) {
		p.Requires = yamlfile.Words{string(system.TestCommands)}
	}
	if len(d.Templates) > 1 { // the plan names it, because the shrinker changes the seed
		p.Load.Template = stage.OneOf(source(seed, 3), d.Templates...)
	}
	if !d.System.Has(system.Clients) {
		p.Load, p.Expect.OK = plan.LoadSpec{Clients: min(p.Load.Clients, d.System.Tests.Drivers()), Rate: p.Load.Rate, Template: p.Load.Template}, nil
	}
	return p.Checked()
}

// Around returns the plan that has some steps, with the usual cluster and the usual load. The template "" is the first.
func (d Drawer) Around(steps []plan.Step, template string) (*plan.Plan, error) {
	s := style{load: plan.LoadSpec{Clients: 8, Rate: 200}}
	if d.System.Has(system.Clients) {
		w := d.workloads()[0]
		s.load.Workload = w.Name
		s.expect = atLeastOne(w)
	}
	if len(d.Templates) > 1 {
		s.load.Template = cmp.Or(template, d.Templates[0])
		d.Templates = nil
	}
	return d.complete(s, steps, "Made for a checklist.", 0)
}

// Has reports whether plans can have a kind of fault.
func (d Drawer) Has(kind string) bool {
	kinds, _ := d.Faults()
	return slices.Contains(kinds, kind)
}

// Faults returns the kinds of faults that plans can have, and why each other kind is left out.
func (d Drawer) Faults() (kinds []string, unavailable map[string]string) {
	unavailable, d.scope.Unlike = map[string]string{}, !hasVoters(d.System)
	for _, m := range moves() {
		if why := d.whyNot(m); m.fault != "" && why == "" {
			kinds = append(kinds, m.fault)
		} else if m.fault != "" {
			unavailable[m.fault] = cmp.Or(unavailable[m.fault], why)
		}
	}
	for _, kind := range kinds {
		delete(unavailable, kind)
	}
	slices.Sort(kinds)
	return slices.Compact(kinds), unavailable
}

// whyNot says why no plan can have a move; "" if one can.
func (d Drawer) whyNot(m move) string {
	var lacks []string
	for _, a := range m.Needs {
		if !d.System.Has(a) {
			lacks = append(lacks, system.DescribeLack(d.System, a))
		}
	}
	switch {
	case d.Unfair[m.fault] != "":
		return d.Unfair[m.fault]
	case !d.allows(m.fault) || slices.Contains(m.Needs, system.SurvivesFailedSync) && !d.allows("power"): // a power loss follows failed syncs
		return "--faults leaves out this kind, or one that it needs"
	case len(lacks) > 0:
		return d.System.Name + " does not have " + strings.Join(lacks, ", and ")
	case d.scope.Unlike && slices.Contains(m.Needs, system.Majority):
		return "some of the nodes that elect a leader are spared"
	case m.OfServices && !d.scope.Unlike:
		return "all nodes are alike"
	case m.Unfair != nil && m.Unfair(d.System) != "":
		return m.Unfair(d.System)
	case (m.OnDisk || m.OnClock) && d.System.Traits().SoundHardware:
		return "Maelstrom's nodes can rely on their disks and clocks"
	case m.AtFunction && !d.knowsFunctions:
		return "no function is known"
	case m.BreaksDisk && d.System.Has(system.NoLoad):
		return "without tests, no write would meet it"
	case m.OnDisk && d.NoDisks != nil:
		return d.NoDisks.Error()
	case m.OnClock && d.NoClocks != nil:
		return d.NoClocks.Error()
	case m.OnRate && d.NoDrift != nil:
		return d.NoDrift.Error()
	}
	return ""
}

func source(seed, stream uint64) stage.Dice {
	return stage.Dice{Rand: rand.New(rand.NewPCG(seed, stream))}
}
