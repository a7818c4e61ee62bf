package cluster

import "cmp"

// MaxCommit returns the highest commit index that a node has now.
//
// Deprecated: Use Snapshot.Committed, which does not fall when nodes restart.
func (s Snapshot) MaxCommit() uint64 {
	var index uint64
	for _, v := range s.Views {
		index = max(index, v.Commit)
	}
	return index
}

// first returns n1's port of this name. It also reads the deprecated fields.
func (p Ports) first(name string) int {
	return cmp.Or(p.Nodes[name], map[string]int{"rpc": p.RPC, "http": p.HTTP}[name])
}
