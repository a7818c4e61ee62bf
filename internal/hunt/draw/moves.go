package draw

import (
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// move is one kind of episode.
type move struct {
	stage.Move
	fault string                    // the kind of fault that it begins; "": it is an action of the system
	act   func(*timeline, *episode) // for an action or a row of faults, in place of Draw
	extra int                       // it takes as long as so many further episodes
}

// moves returns those of all faults, and the actions of systems.
func moves() (all []move) {
	for _, m := range repertoire.SingleFaults() {
		all = append(all, moveOf(m, nil, 0))
	}
	transfers := []system.Ability{system.Can(system.ActionTransfer), system.Leader}
	members := []system.Ability{system.Can(system.ActionAdd), system.Can(system.ActionRemove), system.Leader}
	return append(all, atRequests(),
		move{act: upkeep, Move: stage.Move{Weight: 2, Needs: []system.Ability{system.Upkeep}}},
		move{act: transfer, Move: stage.Move{Weight: 2, Needs: transfers, LeastNodes: 2}},
		move{act: changeMembers, Move: stage.Move{Weight: 3, Needs: members, LeastNodes: 3, Alone: true}},
		move{act: idle, extra: 1, Move: stage.Move{Weight: 2, Needs: []system.Ability{system.Clients}, Alone: true}},
		moveOf(repertoire.Outage(), outage, 2),
		moveOf(repertoire.RollingRestart(), rollingRestart, 2),
	)
}

func moveOf(m repertoire.Move, act func(*timeline, *episode), extra int) move {
	return move{Move: m.Move, fault: m.Fault, act: act, extra: extra}
}

// atRequests stands for the plans of requests.go among the moves. No episode has it.
func atRequests() move { return moveOf(repertoire.AtRequests(), nil, 0) }

// cutting returns the move that cuts off some nodes.
func cutting() move {
	p := &fault.Partition{}
	return move{Move: p.Moves()[0], fault: p.Key()}
}
