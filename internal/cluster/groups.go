package cluster

import (
	"maps"
	"slices"
)

// Groups returns the sorted members of each group by its name. It is empty unless the system has groups with a leader each.
func (s Snapshot) Groups() map[string][]string {
	groups := map[string][]string{}
	for _, node := range slices.Sorted(maps.Keys(s.Views)) {
		if name := s.Views[node].Group; name != "" {
			groups[name] = append(groups[name], node)
		}
	}
	return groups
}

// GroupOf returns the state of a node's group alone. Terms and commit indexes can be compared only within it. In a system without groups,
// that is the whole cluster.
func (s Snapshot) GroupOf(node string) Snapshot {
	name := s.Views[node].Group
	group := Snapshot{Views: map[string]View{}}
	for other, v := range s.Views {
		if v.Group == name {
			group.Views[other], group.Committed = v, max(group.Committed, v.Commit)
		}
	}
	if name == "" && len(group.Views) == len(s.Views) {
		return s
	}
	for _, e := range s.Elections {
		if s.Views[e.Node].Group == name {
			group.Elections = append(group.Elections, e)
		}
	}
	return group
}

// PerGroup returns the state of each group, in the order of their first members. A system without groups counts as one.
func (s Snapshot) PerGroup() []Snapshot {
	var all []Snapshot
	for _, members := range slices.SortedFunc(maps.Values(s.Groups()), slices.Compare) {
		all = append(all, s.GroupOf(members[0]))
	}
	if all == nil {
		return []Snapshot{s}
	}
	return all
}

// Leaders returns the leader of each group that has one, sorted. See [Snapshot.Leader].
func (s Snapshot) Leaders() []string {
	var leaders []string
	for _, group := range s.PerGroup() {
		if leader := group.Leader(); leader != "" {
			leaders = append(leaders, leader)
		}
	}
	slices.Sort(leaders)
	return leaders
}
