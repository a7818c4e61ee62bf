package trial

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/known"
)

// Symptom is one check that has failed in a run.
type Symptom struct {
	Identity
	Check   string
	Node    string
	Former  string // the cause under which an older release has listed it, if that differs
	Subject string // see runfolder.Subject
	Summary string
	Shown   int64 // when it came to light, by the clock of the run; 0: unknown

	Sightings  []known.Sighting // set by After
	gists      []string
	wordings   []check.Wording
	formerGist string

	isNamedByError bool // Former has only the hint below that error
}

// How much a symptom tells about its bug, the most first.
const (
	TellsReason = iota // a crash, or a property of the system itself; timeouts often follow from these
	TellsKind          // a wrong answer of a known kind
	TellsCheck
)

// Tells returns one of the constants above.
func (s Symptom) Tells() int {
	switch {
	case s.Broad != s.Check:
		return TellsReason
	case s.Key != s.Check:
		return TellsKind
	}
	return TellsCheck
}

// maxSummary limits the size of a symptom.
const maxSummary = 400

// maxMessage limits the message in the cause of a crash. It is below the limit of a kind, which cuts within a word.
const maxMessage = 150

// Symptoms lists the failures among the findings of a run, first those that tell most.
func Symptoms(findings []check.Finding) (all []Symptom) {
	for _, f := range findings {
		if f.Verdict != check.Fail {
			continue
		}
		var distinct []Symptom
		for _, one := range append([]check.Finding{f}, f.More...) {
			s := SymptomOf(one)
			s.Shown = shownAt(f, one)
			if !slices.ContainsFunc(distinct, s.repeats) {
				distinct = append(distinct, s)
			}
		}
		all = append(all, distinct...)
	}
	slices.SortStableFunc(all, func(a, b Symptom) int { return cmp.Compare(a.Tells(), b.Tells()) })
	return all
}

// repeats reports whether a symptom adds nothing to an earlier one of its finding. Exits without any output have one cause, but
// their gists tell an exit status from a signal.
func (s Symptom) repeats(earlier Symptom) bool {
	endsOtherwise := s.Check == plan.FindExit && !slices.Equal(s.gists, earlier.gists)
	return s.Cause == earlier.Cause && !endsOtherwise
}

// shownAt returns when one of the failures of a finding came to light. Older folders have a time only for the first.
func shownAt(first, one check.Finding) int64 {
	earliest := max(first.When, first.Seen)
	if earliest == 0 {
		return 0
	}
	return max(earliest, one.When, one.Seen)
}

// SymptomOf describes a finding, whatever its verdict is.
func SymptomOf(f check.Finding) Symptom {
	broad := causeOf(f)
	s := Symptom{Identity: Identity{Cause: broad, Broad: broad, Key: broad}, Check: f.Check, Subject: runfolder.Subject(f), Summary: summaryOf(f)}
	s.Node = f.Node
	if f.Then != "" {
		s.Former = runfolder.CrashCause + phrase.Cut(phrase.Kind(f.Then), maxMessage)
	}
	if place := crash.Place(f.Said, f.Place.Code); f.Kind == check.KindCrash && place != "" {
		s.Cause, s.Key = broad+", at "+place, runfolder.CrashCause+cmp.Or(f.Place.Code, place) // the function tells files of the same name apart
	} else if kind := f.Anomaly(); kind != "" {
		s.Key = kind
		if f.Check != "durability" || f.Kind != check.KindLostWrite { // that name says it already
			s.Cause += ": " + kind
		}
	}
	s.gists = gistsOf(f, s.Identity)
	s.wordings = f.Wordings
	s.formerGist = f.FormerGist
	if f.Kind == check.KindCrash && f.Above != "" {
		s.nameByError(f.Above)
	}
	return s
}

// nameByError puts its error into the names of an exit whose last words are only a hint. Many errors can have the same hint.
// The gist stays, so that the known findings of earlier releases still match.
func (s *Symptom) nameByError(above string) {
	above = phrase.Kind(above)
	withError := func(name string) string {
		return runfolder.CrashCause + phrase.WithError(above, strings.TrimPrefix(name, runfolder.CrashCause))
	}
	s.Former = s.Cause
	s.isNamedByError = true
	if s.Key == s.Cause {
		s.Key = withError(s.Key)
	}
	s.Cause = withError(s.Cause)
	s.Broad = withError(s.Broad)
	s.wordings = []check.Wording{{Gist: s.gists[0], Text: phrase.WithoutValues(s.Broad)}}
}

// summaryOf shortens that of a finding. It keeps the end of an excuse, which says what to do.
func summaryOf(f check.Finding) string {
	at := strings.LastIndex(f.Summary, "; ")
	if f.Excuse == "" || at < 0 || len(f.Summary)-at > maxSummary {
		return phrase.Cut(f.Summary, maxSummary)
	}
	return phrase.Cut(f.Summary[:at], maxSummary) + f.Summary[at:]
}

// causeOf returns the broad cause of a failure. Hunt folders store it, and users' patterns match it, so its form must stay.
func causeOf(f check.Finding) string {
	if f.Kind == check.KindProperty {
		return f.Check + ": " + phrase.Cut(f.Said, maxMessage)
	}
	if f.Kind == check.KindCommand {
		return broadOfCommand(f.Place.Code)
	}
	if f.Kind != check.KindCrash || f.Said == "" {
		return f.Check
	}
	if f.Place.Code != "" && f.Check != plan.FindOutput && f.Place.Code != crash.Place("", f.Place.Code) { // releases knew no other frames
		f.Said += ", in " + f.Place.Code
	}
	return runfolder.CrashCause + phrase.Cut(phrase.Kind(f.Said), maxMessage) // whether it happens during a start or later
}
