package stage

import (
	"slices"
	"strings"
)

// SharingPower returns the nodes that lose power along with some nodes. There are none if the system must never lose a majority.
func (s *Stage) SharingPower(nodes []string) []string {
	if s.System.NeedsMajority {
		return nil
	}
	return s.Cluster.SharingPower(nodes)
}

// TakeAlong adds nodes to a fault that has not acted yet. A restart of any node of the fault brings them back.
func (e *Entry) TakeAlong(s *Stage, nodes []string) {
	if len(nodes) == 0 {
		return
	}
	text := strings.Join(nodes, ", ") + " lost power too, because of a volume shared with " + strings.Join(e.Nodes, ", ")
	e.Along, e.Nodes, e.Down = nodes, slices.Concat(e.Nodes, nodes), append(e.Down, nodes...)
	e.Tell(s, text)
}

// DownAlong returns the nodes that are down only because they share a disk with another.
func (l *Ledger) DownAlong() []string { return l.addAlong(nil, func(string) bool { return true }) }

// withAlong returns some nodes, and those that went down along with them.
func (l *Ledger) withAlong(nodes []string) []string {
	return l.addAlong(slices.Clone(nodes), func(n string) bool { return slices.Contains(nodes, n) })
}

func (l *Ledger) addAlong(all []string, with func(node string) bool) []string {
	for _, e := range l.Open() {
		for _, n := range e.Along {
			if slices.Contains(e.Down, n) && !slices.Contains(all, n) && slices.ContainsFunc(e.Nodes, with) {
				all = append(all, n)
			}
		}
	}
	return all
}
