package trial

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// Identity is what tells one failure from another. Hunt folders store these names.
type Identity struct {
	Cause string // as it is shown
	Broad string // without the kind of a wrong answer, or the place of a crash
	Key   string // equal for one bug, although the message differs; "" in an older folder

	Origin attempt.Origin // only a checklist knows it
}

// SameFailure reports whether a symptom shows a failure again. Repeats, control runs, the shrinker and the checklist all ask this.
// Unless both were traced to single faults, it is generous: one bug shows in several checks of a family, depending on the timing.
func SameFailure(s Symptom, f Identity) bool {
	one, other := s.Origin, f.Origin
	if !one.IsKnown() || !other.IsKnown() {
		return s.MayBe(f) || check.Rows().SameFamily(s.Check, f.Broad)
	}
	if one.EndedBy != "" && one.EndedBy == other.EndedBy && one.Place == other.Place {
		return true
	}
	hasSameSite := one.Place == other.Place && (one.Call == other.Call || one.Request == other.Request)
	hasSameDamage := one.Gist == other.Gist && (isPartOf(one.Doubled, other.Doubled) || isPartOf(other.Doubled, one.Doubled))
	return one.Failed == other.Failed && (hasSameSite || hasSameDamage)
}

// HasOnlyStayedBroken reports whether a system has not worked again. The wait for its recovery or the suite may notice that first.
func HasOnlyStayedBroken(symptoms []Symptom) bool {
	ofSuite := BroadOfSuite(runfolder.Eventually)
	isOther := func(s Symptom) bool { return s.Check != plan.FindRecovery && s.Broad != ofSuite }
	return len(symptoms) > 0 && !slices.ContainsFunc(symptoms, isOther)
}

// BroadOfSuite returns the broad cause of a failure of the suite, in its role as some kind of test command.
func BroadOfSuite(kind runfolder.CommandKind) string {
	return broadOfCommand(runfolder.SuiteCommand(kind).String())
}

func broadOfCommand(name string) string { return "command: " + name }

// isPartOf asks for all effects, because any retry may also double a harmless one, such as a row in a log.
func isPartOf(effects, all []string) bool {
	return len(effects) > 0 && !slices.ContainsFunc(effects, func(one string) bool { return !slices.Contains(all, one) })
}

// Is reports whether a symptom has just this identity. One from an older folder has no key, and still stands for all of its broad cause.
func (s Symptom) Is(f Identity) bool {
	isOlder := f.Key == "" && (s.Broad == f.Cause || s.Former == f.Cause)
	isOnlyItsHint := s.isNamedByError && s.Former == f.Cause
	return s.Cause == f.Cause || s.Key == f.Key || isOlder || isOnlyItsHint
}

// MayBe is like Is, but also accepts a failure of the same check. One bug shows as different kinds of wrong answers, or as none.
func (s Symptom) MayBe(f Identity) bool {
	return s.Is(f) || (s.Tells() != TellsReason && s.Broad == f.Broad)
}
