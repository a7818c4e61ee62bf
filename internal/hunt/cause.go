package hunt

import (
	"cmp"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/hunt/novelty"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// symptom is one check that has failed in a run.
type symptom struct {
	check             string
	cause, broad, key string // see huntfolder.Failure
	former            string // likewise
	subject           string // see runfolder.Subject
	summary           string
	shown             int64 // when it came to light, by the clock of the run; 0: unknown
}

// How much a symptom tells about its bug, the most first.
const (
	tellsReason = iota // a crash, or a property of the system itself; time-outs often follow from these
	tellsKind          // a wrong answer of a known kind
	tellsCheck
)

func (s symptom) tells() int {
	switch {
	case s.broad != s.check:
		return tellsReason
	case s.key != s.check:
		return tellsKind
	}
	return tellsCheck
}

// is reports whether a symptom belongs to a failure. One from an older folder has no key, and still stands for all of its broad cause.
func (s symptom) is(f huntfolder.Failure) bool {
	return s.cause == f.Cause || s.key == f.Key || f.Key == "" && (s.broad == f.Cause || s.former == f.Cause)
}

// mayBe is like is, but also accepts a failure of the same check. One bug shows as different kinds of wrong answers, or as none.
func (s symptom) mayBe(f huntfolder.Failure) bool {
	return s.is(f) || s.tells() != tellsReason && s.broad == f.Broad
}

// standsFor reports whether a smaller run with this symptom still shows a failure.
func (s symptom) standsFor(f huntfolder.Failure) bool {
	return s.mayBe(f) || check.Rows().SameFamily(s.check, f.Broad)
}

// crashPrefix begins the cause of a crash.
const crashPrefix = huntfolder.Crash

// maxMessage limits the message in the cause of a crash. It is below the limit of a kind, which cuts within a word.
const maxMessage = 150

// symptoms lists the failures of a run, first those that tell most.
func symptoms(result runfolder.Result) (all []symptom) {
	for _, f := range result.Findings {
		if f.Verdict != check.Fail {
			continue
		}
		var causes []string
		for _, one := range append([]check.Finding{f}, f.More...) {
			if s := symptomOf(one); !slices.Contains(causes, s.cause) {
				s.shown = max(f.When, f.Seen)
				all, causes = append(all, s), append(causes, s.cause)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b symptom) int { return cmp.Compare(a.tells(), b.tells()) })
	return all
}

func symptomOf(f check.Finding) symptom {
	broad := causeOf(f)
	s := symptom{check: f.Check, cause: broad, broad: broad, key: broad, subject: runfolder.Subject(f), summary: cut(f.Summary, maxSummary)}
	if last := crash.Consequence(f.Summary); f.Kind == check.KindCrash && last != "" {
		s.former = crashPrefix + cut(novelty.Kind(last), maxMessage)
	}
	if place := crash.Place(f.Said, f.Place.Code); f.Kind == check.KindCrash && place != "" {
		s.cause, s.key = broad+", at "+place, crashPrefix+cmp.Or(f.Place.Code, place) // the function tells files of the same name apart
	} else if kind := f.Anomaly(); kind != "" {
		if s.key = kind; f.Check != "durability" || f.Kind != check.KindLostWrite { // that name says it already
			s.cause += ": " + kind
		}
	}
	return s
}

// causeOf returns the broad cause of a failure. Hunt folders store it, and users' patterns match it, so its form must stay.
func causeOf(f check.Finding) string {
	if f.Kind == check.KindProperty {
		return f.Check + ": " + cut(f.Said, maxMessage)
	}
	if f.Kind == check.KindCommand {
		return "command: " + f.Place.Code
	}
	if f.Kind != check.KindCrash || f.Said == "" {
		return f.Check
	}
	if f.Place.Code != "" && f.Check != plan.FindOutput && f.Place.Code != crash.Place("", f.Place.Code) { // releases knew no other frames
		f.Said += ", in " + f.Place.Code
	}
	return crashPrefix + cut(novelty.Kind(f.Said), maxMessage) // whether it happens during a start or later
}
