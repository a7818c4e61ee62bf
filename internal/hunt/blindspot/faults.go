package blindspot

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
)

// OfFaults returns the kinds and actions that the user has named, and that no item tries.
func OfFaults(named []string, items []checklist.Item) Set {
	s := Set{}
	for _, name := range named {
		if !slices.ContainsFunc(items, func(i checklist.Item) bool { return tries(i, name) }) {
			s.Add(NoSuchFault, name)
		}
	}
	return s
}

// tries counts no partition for the start without a dependency, which cuts no running service off.
func tries(i checklist.Item, name string) bool {
	then := i.Aim.Then
	switch name {
	case check.FaultKill:
		return i.Kind == checklist.Kill || then.Kills()
	case check.FaultStop:
		return i.Kind == checklist.Restart
	case check.FaultPower:
		return i.Kind == checklist.Power
	case check.FaultPause:
		return then.Halts() && !then.Kills()
	case check.FaultRequest:
		return then != ""
	}
	return name == string(then)
}

// OfSamples returns the requests whose ticks do not stand for each call.
func OfSamples(entries []checklist.Entry) Set {
	s := Set{}
	for _, e := range entries {
		name := e.Place + ": " + e.Subject
		if slices.ContainsFunc(e.Sites, func(site checklist.Site) bool { return site.IsSample }) {
			s.Add(Parallel, name)
		}
		if e.PerPass > 1 && !e.IsAttempt() && e.Kind != checklist.LongPause {
			s.Add(BesideLoad, name)
		}
	}
	return s
}
