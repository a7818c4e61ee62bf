package system

import "whitewater/internal/driver/registry"

// Traits are what the harness assumes about a system although no key of a file says it. An ordinary system has none of them.
type Traits struct {
	Generated     bool // the harness has written the description, and is the command that starts each node; the user has no file to correct
	Piped         bool // nodes hand their messages to the harness, so if it sees none, they have sent none
	Slow          bool // nodes are often scripts that send all their state, and are not meant to be fast
	TalksSeldom   bool // seconds may pass between two messages of nodes
	ServesAtOnce  bool // a node that is ready needs no further time before it serves clients
	SettlesAlone  bool // nodes must agree after faults without further writes, which could repair what a fault has lost
	OneWorkload   bool // nodes serve only the workload that they were written for
	NoDuplicates  bool // nodes may rely on getting no message twice
	SoundHardware bool // nodes may rely on their disks and clocks
}

// Traits returns the traits of the system.
func (s *System) Traits() Traits {
	if !s.isMaelstrom() {
		return Traits{}
	}
	return Traits{
		Generated: true, Piped: true, Slow: true, TalksSeldom: true, ServesAtOnce: true, SettlesAlone: true, OneWorkload: true,
		NoDuplicates: true, SoundHardware: true,
	}
}

func (s *System) isMaelstrom() bool { return s.Client.Driver == registry.NameMaelstrom }
