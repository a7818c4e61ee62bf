package repertoire

import (
	"whitewater/internal/check"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Move is one way to begin a kind of fault.
type Move struct {
	stage.Move
	Fault string // that kind; "": it is an action of the system
}

// moves returns all that begin a fault.
func moves() []Move { return append(SingleFaults(), AtRequests(), Outage(), RollingRestart()) }

// SingleFaults returns the moves that the faults themselves offer.
func SingleFaults() (all []Move) {
	for _, f := range fault.All() {
		for _, m := range f.Moves() {
			all = append(all, Move{Move: m, Fault: f.Key()})
		}
	}
	return all
}

// AtRequests stands for all faults at requests.
func AtRequests() Move {
	return Move{Fault: check.FaultRequest, Move: stage.Move{Needs: []system.Ability{system.Services, system.Packets}}}
}

// Outage takes all nodes down at once.
func Outage() Move { return restarts(3) }

// RollingRestart restarts one node after the other.
func RollingRestart() Move { return restarts(1) }

func restarts(weight int) Move {
	needs := []system.Ability{system.Disk, system.Majority}
	return Move{Fault: check.FaultKill, Move: stage.Move{Weight: weight, Needs: needs, LeastNodes: 2, Alone: true, Unfair: losesMajority}}
}

// losesMajority says why a system need not survive that all its nodes are down, or restart in haste.
func losesMajority(sys *system.System) string {
	if sys.NeedsMajority {
		return sys.Name + " needs a majority at all times"
	}
	return ""
}
