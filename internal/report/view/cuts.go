package view

import (
	"maps"
	"slices"
	"strings"

	"whitewater/internal/check"
)

// ofCut names the nodes of a partition of any form, as in "n1 was cut off from n3, and n2 from n4".
func ofCut(f *Fault, over bool) string {
	oneWay := slices.ContainsFunc(f.Links, func(l [2]string) bool { return !slices.Contains(f.Links, [2]string{l[1], l[0]}) })
	verb, preposition := " was cut off", " from "
	switch {
	case oneWay && f.direction == check.DirectionPackets && over:
		verb, preposition = " could send again", " to "
	case oneWay && f.direction == check.DirectionPackets:
		verb, preposition = " could not send", " to "
	case oneWay && over:
		verb, preposition = " could make calls again", " to "
	case oneWay:
		verb, preposition = " could not make calls", " to "
	case over:
		verb, preposition = " was connected again", " with "
	}
	targets := map[string][]string{}
	for _, l := range f.Links {
		if oneWay || l[0] < l[1] {
			targets[l[0]] = append(targets[l[0]], l[1])
		}
	}
	var parts []string
	sources := map[string][]string{} // by their list of targets
	for _, from := range slices.Sorted(maps.Keys(targets)) {
		to := list(slices.Compact(slices.Sorted(slices.Values(targets[from]))))
		if sources[to] = append(sources[to], from); len(sources[to]) == 1 {
			parts = append(parts, to)
		}
	}
	for i, to := range parts {
		parts[i], verb = withAgreeingVerb(list(sources[to])+verb+preposition+to, sources[to]), ""
	}
	return strings.Join(parts, ", and ")
}

// ending describes the end of a fault. It does not call anything healed on which another fault still acts.
func (t narrator) ending(f *Fault) string {
	var lasting []string
	for _, other := range t.run.Faults {
		if other.From <= f.To && f.To < other.To && f.spoiledBy(other) {
			lasting = append(lasting, t.words.isHappening(other))
		}
	}
	if len(lasting) == 0 {
		return t.words.isOver(f)
	}
	slices.Sort(lasting)
	return "the fault that began at " + seconds(f.From) + " ended, but another lasted: " + strings.Join(slices.Compact(lasting), "; ")
}

// spoiledBy reports whether the words for the end of a fault are untrue while another one is active.
func (f Fault) spoiledBy(other Fault) bool {
	switch {
	case len(f.Links) == 0:
		return f.Kind == other.Kind && slices.ContainsFunc(f.Nodes, func(n string) bool { return slices.Contains(other.Nodes, n) })
	case f.Kind != check.FaultPartition: // its words are about the whole network
		return len(other.Links) > 0
	}
	return other.Kind == f.Kind && slices.ContainsFunc(f.Links, func(l [2]string) bool {
		return slices.Contains(other.Links, l) || slices.Contains(other.Links, [2]string{l[1], l[0]})
	})
}
