package judge

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
)

// subject is equal for findings that a report shows as one.
type subject struct {
	check, about string
	verdict      check.Verdict
	isUsual      bool // its excuse gives no warning, so it must not take in a finding that needs one
}

// join makes one finding of those with the same subject and the same verdict.
func join(findings []check.Finding, said quotes) (joined []check.Finding) {
	first, kinds := map[subject]int{}, map[string]bool{}
	for _, f := range findings {
		if i := announcedExit(joined, f, said); i >= 0 {
			addEvidence(&joined[i], f.Evidence...)
			continue
		}
		key := subject{f.Check, about(f), f.Verdict, isUsual(f.Excuse)}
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

// announcedExit returns the index of the exit of which an alarm is only the message, or -1.
func announcedExit(findings []check.Finding, alarm check.Finding, said quotes) int {
	if alarm.Check != plan.FindOutput || crash.IsSanitizer(alarm.Said) {
		return -1
	}
	announced := func(exit check.Finding) bool {
		return areLastWords(exit.When, alarm) || strings.Contains(said.of(exit), alarm.Said)
	}
	return slices.IndexFunc(findings, func(exit check.Finding) bool {
		return exit.Check == plan.FindExit && exit.Node == alarm.Node && exit.Verdict == alarm.Verdict &&
			(announced(exit) || slices.ContainsFunc(exit.More, announced))
	})
}

// merge adds a later finding to the first. "news" says that it is an alarm of a new kind.
func merge(first *check.Finding, f check.Finding, news bool) {
	first.Count += f.Count
	first.Gists = withGists(first.Gists, f.Gists...)
	first.Wordings = withGists(first.Wordings, f.Wordings...)
	first.Nodes = check.WithNode(first.Nodes, f.Node)
	switch f.Check {
	case plan.FindExit:
		addLater(first, f)
		addEvidence(first, "and again after a restart: "+f.Summary)
	case plan.FindRestart:
		addLater(first, f)
		addEvidence(first, "and later: "+f.Summary)
	case plan.FindOutput:
		if n := len(first.Evidence); n < mostAlarmsShown || news && n < mostAlarmKinds {
			first.Evidence, first.More = append(first.Evidence, f.Evidence...), append(first.More, f)
		}
	case plan.FindAssertions:
		addEvidence(first, f.Evidence...)
	default:
		addEvidence(first, "and later: "+f.Summary)
	}
}

// addLater keeps a later finding whole, because it may have another cause. A known finding then accepts only its own.
func addLater(first *check.Finding, later check.Finding) {
	first.Later = append(first.Later, later.When)
	first.More = append(first.More, later)
}

func addEvidence(f *check.Finding, lines ...string) {
	if len(f.Evidence) < mostAlarmsShown {
		f.Evidence = append(f.Evidence, lines...)
	}
}
