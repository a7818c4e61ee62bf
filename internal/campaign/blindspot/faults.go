package blindspot

import (
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
)

// OfFaults returns the kinds and actions that the user has named, and that no fault tries.
func OfFaults(named []string, items []listed.Fault) Set {
	s := Set{}
	for _, name := range named {
		if !slices.ContainsFunc(items, func(i listed.Fault) bool { return tries(i, name) }) {
			s.Add(NoSuchFault, name)
		}
	}
	return s
}

// tries counts no partition for the start without a dependency, which cuts no running service off.
func tries(i listed.Fault, name string) bool {
	then := i.Aim.Then
	switch name {
	case check.FaultKill:
		return i.Kind == listed.Kill || then.Kills()
	case check.FaultStop:
		return i.Kind == listed.Restart
	case check.FaultPower:
		return i.Kind == listed.Power
	case check.FaultPause:
		return then.Halts() && !then.Kills()
	case check.FaultRequest:
		return then != ""
	}
	return name == string(then)
}

// OfSamples returns the requests whose ticks do not stand for each call.
func OfSamples(entries []listed.Result) Set {
	s := Set{}
	for _, e := range entries {
		name := e.Place + ": " + e.Subject
		if slices.ContainsFunc(e.Sites, func(site listed.Site) bool { return site.IsSample }) {
			s.Add(Parallel, name)
		}
		if e.PerPass > 1 && !e.IsAttempt() && e.Kind != listed.LongPause {
			s.Add(BesideLoad, name)
		}
	}
	return s
}
