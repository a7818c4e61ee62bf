package network

import (
	"cmp"
	"errors"
	"slices"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/stream"
)

// Hits count the packets, connections or messages that faults have hit. A network fills one of the two maps.
type Hits struct {
	ByName map[string]uint64             // by the name of the fault
	ByLink map[string]map[string]float64 // by the name of the link, and by the kind of fault
	Calls  float64                       // rises while nodes send each other messages; 0 if the network sees none

	Methods []string // of all messages so far, sorted; empty if the network reads none
}

// Of returns the sum of the counts that belong to a fault.
func (h Hits) Of(f OnLinks) float64 {
	sum := 0.0
	for _, name := range f.Names {
		sum += float64(h.ByName[name])
	}
	for _, l := range slices.Concat(f.Affected, f.Answers) {
		for kind, n := range h.ByLink[l.Name()] {
			if len(f.Counted) == 0 || slices.Contains(f.Counted, kind) {
				sum += n
			}
		}
	}
	return sum
}

// OnLinks describes the part of a fault that the network carries out.
type OnLinks struct {
	Affected []Link
	Answers  []Link        // further links, which lose only their replies
	Names    []string      // of its changes, for Hits.ByName
	OneWay   string        // partitions only: see check.Fault.Direction
	Counted  []string      // its kinds, for Hits.ByLink; empty: all
	Undo     chaos.Changes // changes that end the fault
}

// EffectOf describes what changes do to links.
func EffectOf(changes chaos.Changes, all []Link) OnLinks {
	var f OnLinks
	affected, named := map[Link]bool{}, ByName(all)
	add := func(links ...Link) {
		for _, l := range links {
			if !affected[l] {
				affected[l], f.Affected = true, append(f.Affected, l)
			}
		}
	}
	on := func(has func(Link) bool) {
		add(slices.DeleteFunc(slices.Clone(all), func(l Link) bool { return !has(l) })...)
	}
	for _, c := range changes {
		switch c := c.(type) {
		case chaos.Partition:
			on(func(l Link) bool { return losesCalls(c.Cut(l.From, l.To)) })
			for _, l := range all {
				if cut := c.Cut(l.From, l.To); cut.Any() && !losesCalls(cut) {
					f.Answers = append(f.Answers, l)
				}
			}
			f.OneWay = cmp.Or(c.OneWay, chaos.DirectionBoth)
			f.Counted = append(f.Counted, chaos.ModeBlackHole, chaos.ModeRefuse)
			f.Undo = append(f.Undo, chaos.Heal{Name: c.Name})
		case chaos.AddFault:
			on(func(l Link) bool { return l.IsIn(c.Targets) })
			f.Counted = append(f.Counted, c.Fault.Type)
			f.Undo = append(f.Undo, chaos.RemoveFault{Name: c.Fault.Name})
		case chaos.AddToxic:
			add(named[c.Link]...)
			f.Counted = append(f.Counted, c.Toxic.Type)
			f.Undo = append(f.Undo, chaos.RemoveToxic{Link: c.Link, Name: c.Toxic.Name})
		case HoldConnection:
			on(func(l Link) bool { return slices.ContainsFunc(c.Ways, func(w Way) bool { return w.Link == l.Name() }) })
			f.Undo = append(f.Undo, chaos.Heal{Name: c.Name})
		case chaos.AddPreset:
			on(func(l Link) bool { return l.IsIn(c.Targets) })
			f.Undo = append(f.Undo, chaos.RemovePreset{Name: c.Name})
		case chaos.ResetConnections:
			on(func(l Link) bool { return l.IsIn(chaos.Targets(c)) })
		}
	}
	for _, c := range f.Undo {
		if name := EndedBy(c); name != "" && !slices.Contains(f.Names, name) {
			f.Names = append(f.Names, name)
		}
	}
	return f
}

// losesCalls reports whether a cut stops every call. It returns false for a cut that loses only replies. Package check derives those
// losses from the partition's direction.
func losesCalls(c link.Cut) bool { return c.Refused || c.Lost[stream.Upstream] }

// EndedBy returns the name of the fault that a change ends, or "".
func EndedBy(c chaos.Change) string {
	switch c := c.(type) {
	case chaos.Heal:
		return c.Name
	case chaos.RemoveToxic:
		return c.Name
	case chaos.RemovePreset:
		return c.Name
	}
	return ""
}

// IsGone reports whether err means that the partition, message fault or toxic to remove does not exist.
func IsGone(err error) bool {
	return errors.Is(err, chaos.ErrPartitionNotFound) || errors.Is(err, chaos.ErrFaultNotFound) || errors.Is(err, chaos.ErrToxicNotFound)
}
