package cluster

import (
	"net/netip"

	"whitewater/internal/lan"
	"whitewater/internal/machine"
	"whitewater/pkg/harness/system"
)

// Names returns the names of the nodes of a cluster of this size, unless they are Maelstrom's.
func Names(nodes int) []string { return system.NodeNames(&system.System{}, nodes) }

// placeOnMachine gives the i-th node its own address and the system's usual ports.
func (n *Node) placeOnMachine(i int, s *system.System) {
	n.place.Host = lan.Address(i).String()
	for name, number := range s.MachinePorts() {
		n.place.Listen[name] = netip.AddrPortFrom(lan.Address(i), uint16(number)).String()
	}
}

// seat is where and as whom a command runs. The zero value is the harness's own machine and user.
type seat struct {
	machine *machine.Machine
	owns    string // the folder of a command that must not run as root; "": it runs as the harness does
	adopts  bool   // orphans on the machine belong to this command, unless they have the mark of another
}

// startOn starts a command where a node runs: on its machine if it has one, and as its user. The node's folder must exist.
func (s *starter) startOn(n *Node, c Command) (*Process, error) {
	if s.opts.Machines {
		m, err := s.machineOf(n)
		if err != nil {
			return nil, err
		}
		c.seat = seat{machine: m, adopts: c.Name == n.ID}
	}
	if s.opts.System.OrdinaryUser {
		c.seat.owns = n.Dir
	}
	return StartProcess(s.launcher, c)
}

// machineOf returns the machine of a node, which is made at its first use.
func (s *starter) machineOf(n *Node) (_ *machine.Machine, err error) {
	n.booting.Lock()
	defer n.booting.Unlock()
	if n.machine == nil {
		n.machine, err = machine.Start(n.ID, n.Dir, s.network.lan.Namespace(n.ID))
	}
	return n.machine, err
}

// closeMachine ends the node's machine, if it has one.
func (n *Node) closeMachine() {
	n.booting.Lock()
	defer n.booting.Unlock()
	if n.machine != nil {
		n.machine.Close()
		n.machine = nil
	}
}
