package judge

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/cause"
	"whitewater/internal/check"
	"whitewater/internal/plan"
)

// subject is equal for findings that a report shows as one.
type subject struct {
	check, about string
	verdict      check.Verdict
}

// join makes one finding of those with the same subject and the same verdict.
func join(findings []check.Finding) (joined []check.Finding) {
	first, kinds := map[subject]int{}, map[string]bool{}
	for _, f := range findings {
		if i := slices.IndexFunc(joined, func(exit check.Finding) bool { return announces(f, exit) }); i >= 0 {
			addEvidence(&joined[i], f.Evidence...)
			continue
		}
		key := subject{f.Check, about(f), f.Verdict}
		i, again := first[key]
		news := false
		if f.Check == plan.FindOutput {
			kind := fmt.Sprint(key, alarmKind(f))
			news, kinds[kind] = !kinds[kind], true
		}
		if again && key.about != "" {
			merge(&joined[i], f, news)
		} else {
			first[key], joined = len(joined), append(joined, f)
		}
	}
	return joined
}

// about returns what a finding shares with those that it is joined with; "" if it stays alone.
func about(f check.Finding) string {
	switch {
	case f.Check == plan.FindRestart: // the end of the run tries again
		return f.Check
	case f.Check == plan.FindAssertions && f.Kind == check.KindProperty:
		return f.Said + " " + f.Place.Code
	case f.Kind == check.KindCommand:
		return f.Place.Code
	case f.Kind == check.KindCrash:
		return f.Node
	}
	return ""
}

// announces reports whether an alarm is only the message of one of a node's exits.
func announces(alarm, exit check.Finding) bool {
	return alarm.Check == plan.FindOutput && exit.Check == plan.FindExit && exit.Node == alarm.Node && exit.Verdict == alarm.Verdict &&
		!cause.IsSanitizer(alarm.Said) && slices.ContainsFunc(append([]check.Finding{exit}, exit.More...), func(e check.Finding) bool {
		return areLastWords(e.When, alarm) || strings.Contains(e.Summary, alarm.Said)
	})
}

// merge adds a later finding to the first. "news" says that it is an alarm of a new kind.
func merge(first *check.Finding, f check.Finding, news bool) {
	first.Count += f.Count
	if i, found := slices.BinarySearch(first.Nodes, f.Node); !found && f.Node != "" {
		first.Nodes = slices.Insert(first.Nodes, i, f.Node)
	}
	switch f.Check {
	case plan.FindExit:
		first.Later, first.More = append(first.Later, f.When), append(first.More, f)
		addEvidence(first, "and again after a restart: "+f.Summary)
	case plan.FindOutput:
		if n := len(first.Evidence); n < mostAlarmsShown || news && n < mostAlarmKinds {
			first.Evidence, first.More = append(first.Evidence, f.Evidence...), append(first.More, f)
		}
	case plan.FindAssertions:
		addEvidence(first, f.Evidence...)
	default:
		first.Evidence = append(first.Evidence, "and later: "+f.Summary)
	}
}

func addEvidence(f *check.Finding, lines ...string) {
	if len(f.Evidence) < mostAlarmsShown {
		f.Evidence = append(f.Evidence, lines...)
	}
}
