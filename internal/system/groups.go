package system

import (
	"maps"
	"slices"
	"strconv"

	"whitewater/internal/base/yamlfile"
)

// FixedGroups lists the members of each group by its name. A member is the number of a node, from 1, or the name of a role.
type FixedGroups map[string]yamlfile.Words

// hasGroups reports whether the nodes form groups that have a leader each.
func (s *System) hasGroups() bool { return len(s.Groups) > 0 || s.showsGroup() }

func (s *System) showsGroup() bool {
	return s.Events.File == "" && s.shows(func(st Status) string { return st.Group })
}

// FixedGroup returns the group that the key `groups` gives the i-th node, from 0; "" if it gives it none.
func (s *System) FixedGroup(i int) string {
	if groups := s.groupsOf(i); len(groups) > 0 {
		return groups[0]
	}
	return ""
}

func (s *System) groupsOf(i int) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.Groups)), func(name string) bool {
		return !slices.Contains(s.Groups[name], strconv.Itoa(i+1)) && !slices.Contains(s.Groups[name], s.Roles.Of(i).Name)
	})
}

// leastForGroups returns the size of the smallest cluster that has every node whose number a group lists.
func (s *System) leastForGroups() (least int) {
	for _, members := range s.Groups {
		for _, word := range members {
			number, _ := strconv.Atoi(word) // 0 for a role
			least = max(least, number)
		}
	}
	return least
}

func validateGroups(s *System, v yamlfile.Value) {
	at := v.At("groups")
	if len(s.Groups) == 0 {
		at = v.At("status")
	}
	switch {
	case !s.hasGroups():
		return
	case len(s.Groups) > 0 && s.showsGroup():
		at.Wrong("the status shows the groups too: remove groups, or group under status")
	case s.FixedLeader != "" || s.Events.File != "" || s.Applied != "":
		at.Wrong("groups have a leader each, but fixed_leader, events and applied describe a single one: remove these keys")
	case !s.ShowsLeader():
		at.Unresolved("groups need to know their leaders: add status with leader")
	}
	for name, members := range s.Groups {
		if !partName.MatchString(name) || IsNodeName(name) {
			at.At(name).Wrong("%q: use a lower-case name that no node has, such as shard1", name)
		}
		if len(members) == 0 {
			at.At(name).Wrong("has no members: write the numbers of its nodes, such as [1, 2, 3], or a role")
		}
		for _, word := range members {
			number, _ := strconv.Atoi(word)
			if (number < 1 || number > s.Nodes || word != strconv.Itoa(number)) && !slices.Contains(s.Roles.Names(), word) {
				at.At(name).Wrong("%q: write a number from 1 to %d, or a role", word, s.Nodes)
			}
		}
	}
	for i := range min(s.Nodes, MachineLimit) {
		if groups := s.groupsOf(i); len(groups) > 1 {
			at.At(groups[1]).Wrong("node %d is in %s too: a node has one group", i+1, groups[0])
		}
	}
}
