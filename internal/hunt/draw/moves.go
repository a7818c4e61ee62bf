package draw

import (
	"whitewater/pkg/harness/system"
)

// move is one kind of episode.
type move struct {
	fault  string // the kind of fault that it begins; "": it is an action of the system
	weight int
	begin  func(*timeline, *episode)

	needs      []system.Ability
	leastNodes int
	onDisk     bool // it needs disks that can fail
	onClock    bool // it needs clocks that can be moved

	halts      bool // its nodes do not run while it lasts
	forgets    bool // its nodes start again from their files
	cuts       bool // they cannot take part while it lasts
	breaksDisk bool // calls on files may hang or fail while it lasts
	graceful   bool // it demands a clean exit, which a broken disk prevents
	alone      bool // it begins only while no fault is active
}

func cutting() move {
	return move{fault: "partition", weight: 10, begin: cutOff, needs: []system.Ability{system.Peers}, leastNodes: 2, cuts: true}
}

func moves() []move {
	disk, peers := []system.Ability{system.Disk}, []system.Ability{system.Peers}
	messages := []system.Ability{system.Messages}
	return []move{
		{fault: "kill", weight: 5, begin: kill, needs: disk, halts: true, forgets: true},
		{fault: "stop", weight: 1, begin: stop, needs: disk, halts: true, graceful: true},
		{fault: "pause", weight: 4, begin: pause, halts: true},
		{fault: "power", weight: 6, begin: power, needs: disk, onDisk: true, halts: true, forgets: true},
		{fault: "failpoint", weight: 6, begin: crashAtPoint, needs: disk, onDisk: true, halts: true, forgets: true},
		{fault: "failpoint", weight: 3, begin: failAtPoint, needs: disk, onDisk: true, breaksDisk: true},
		{fault: "disk", weight: 3, begin: slowDisk, needs: disk, onDisk: true, breaksDisk: true},
		{fault: "disk", weight: 1, begin: brokenDisk, needs: disk, onDisk: true, breaksDisk: true},
		{fault: "disk", weight: 3, begin: failedSyncs, needs: []system.Ability{system.Disk, system.SurvivesFailedSync}, onDisk: true, breaksDisk: true},
		{fault: "damage", weight: 3, begin: damage, needs: []system.Ability{system.Disk, system.Peers, system.SurvivesDamage}, leastNodes: 3, halts: true, forgets: true},
		{fault: "clock", weight: 1, begin: clock, onClock: true},
		cutting(),
		{fault: "partition", weight: 3, begin: cutSome, needs: peers, leastNodes: 3},
		{fault: "toxic", weight: 4, begin: slowLinks, needs: peers, leastNodes: 2},
		{fault: "toxic", weight: 1, begin: losePackets, needs: []system.Ability{system.Peers, system.Loss}, leastNodes: 2},
		{fault: "drop", weight: 1, begin: messageFault("drop"), needs: messages, leastNodes: 2},
		{fault: "delay", weight: 2, begin: messageFault("delay"), needs: messages, leastNodes: 2},
		{fault: "duplicate", weight: 1, begin: messageFault("duplicate"), needs: messages, leastNodes: 2},
		{fault: "reorder", weight: 1, begin: messageFault("reorder"), needs: messages, leastNodes: 2},
		{weight: 2, begin: upkeep, needs: []system.Ability{system.Upkeep}},
		{weight: 2, begin: transfer, needs: []system.Ability{system.Can(system.ActionTransfer), system.Leader}, leastNodes: 2},
		{weight: 1, begin: changeMembers, needs: []system.Ability{system.Can(system.ActionAdd), system.Can(system.ActionRemove), system.Leader}, leastNodes: 3, alone: true},
	}
}
