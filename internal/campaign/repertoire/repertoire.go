package repertoire

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
	"whitewater/internal/system"
)

// Repertoire is what a campaign may do to one system, on this machine and with the user's flags.
type Repertoire struct {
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
}

// Has reports whether plans can have a kind of fault.
func (r Repertoire) Has(kind string) bool {
	kinds, _ := r.Faults()
	return slices.Contains(kinds, kind)
}

// Faults returns the kinds of faults that plans can have, and why each other kind is left out.
func (r Repertoire) Faults() (kinds []string, unavailable map[string]string) {
	unavailable = map[string]string{}
	setting := Setting{IsUnlike: !HasVoters(r.System)}
	for _, m := range moves() {
		if why := r.WhyNot(m, setting); why == "" {
			kinds = append(kinds, m.Fault)
		} else {
			unavailable[m.Fault] = cmp.Or(unavailable[m.Fault], why)
		}
	}
	for _, kind := range kinds {
		delete(unavailable, kind)
	}
	slices.Sort(kinds)
	return slices.Compact(kinds), unavailable
}

// Setting is what the moves of a plan depend on, besides the repertoire.
type Setting struct {
	IsUnlike       bool // the plan aims at nodes that cannot stand in for each other
	KnowsFunctions bool // a survey has seen which functions the nodes call
}

// WhyNot says why no plan can have a move; "" if one can.
func (r Repertoire) WhyNot(m Move, s Setting) string {
	var lacks []string
	for _, a := range m.Needs {
		if !r.System.Has(a) {
			lacks = append(lacks, system.DescribeLack(r.System, a))
		}
	}
	lacksPowerLoss := slices.Contains(m.Needs, system.SurvivesFailedSync) && !r.Allows("power") // a power loss follows failed syncs
	switch {
	case r.Unfair[m.Fault] != "":
		return r.Unfair[m.Fault]
	case !r.Allows(m.Fault) || lacksPowerLoss:
		return "--faults leaves out this kind, or one that it needs"
	case len(lacks) > 0:
		return r.System.Name + " does not have " + strings.Join(lacks, ", and ")
	case s.IsUnlike && slices.Contains(m.Needs, system.Majority):
		return "some of the nodes that elect a leader are spared"
	case m.OfServices && !s.IsUnlike:
		return "all nodes are alike"
	case m.Unfair != nil && m.Unfair(r.System) != "":
		return m.Unfair(r.System)
	case (m.OnDisk || m.OnClock) && r.System.Traits().SoundHardware:
		return "Maelstrom's nodes can rely on their disks and clocks"
	case m.AtFunction && !s.KnowsFunctions:
		return "no function is known"
	case m.BreaksDisk && r.System.Has(system.NoLoad):
		return "without tests, no write would meet it"
	case m.OnDisk && r.NoDisks != nil:
		return r.NoDisks.Error()
	case m.OnClock && r.NoClocks != nil:
		return r.NoClocks.Error()
	case m.OnRate && r.NoDrift != nil:
		return r.NoDrift.Error()
	}
	return ""
}

// Skips reports whether plans can let the system's longest time-out pass.
func (r Repertoire) Skips() bool { return r.System.LongestTimeout > 0 && r.NoSkips == nil }

// HasRounds reports whether runs of the system can go on for several rounds. Only applications start slowly enough to need them.
func (r Repertoire) HasRounds() bool {
	return r.System.Has(system.Services, system.Packets) && !HasVoters(r.System) && !r.System.NeedsMajority
}

// HasVoters reports whether nodes of a system can stand in for each other, and faults may hit each of these.
func HasVoters(sys *system.System) bool {
	for i := range sys.Nodes {
		if sys.Votes(i) && !sys.Roles.Of(i).IsExposed() {
			return false
		}
	}
	return sys.Has(system.Majority)
}
