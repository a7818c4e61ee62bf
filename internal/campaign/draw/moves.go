package draw

import (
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
	for _, f := range fault.All() {
		for _, m := range f.Moves() {
			all = append(all, move{Move: m, fault: f.Key()})
		}
	}
	transfers := []system.Ability{system.Can(system.ActionTransfer), system.Leader}
	members := []system.Ability{system.Can(system.ActionAdd), system.Can(system.ActionRemove), system.Leader}
	restarts := []system.Ability{system.Disk, system.Majority}
	return append(all, atRequests(),
		move{act: upkeep, Move: stage.Move{Weight: 2, Needs: []system.Ability{system.Upkeep}}},
		move{act: transfer, Move: stage.Move{Weight: 2, Needs: transfers, LeastNodes: 2}},
		move{act: changeMembers, Move: stage.Move{Weight: 3, Needs: members, LeastNodes: 3, Alone: true}},
		move{act: idle, extra: 1, Move: stage.Move{Weight: 2, Needs: []system.Ability{system.Clients}, Alone: true}},
		move{act: outage, extra: 2, fault: "kill", Move: stage.Move{Weight: 3, Needs: restarts, LeastNodes: 2, Alone: true, Unfair: losesMajority}},
		move{act: rollingRestart, extra: 2, fault: "kill", Move: stage.Move{Weight: 1, Needs: restarts, LeastNodes: 2, Alone: true, Unfair: losesMajority}},
	)
}

// cutting returns the move that cuts off some nodes.
func cutting() move {
	p := &fault.Partition{}
	return move{Move: p.Moves()[0], fault: p.Key()}
}
