package judge

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// Sighting is a test that has failed under faults, although the requests of the suite were answered.
type Sighting struct {
	suite.Failure
	Round     int
	meaning   suite.Meaning
	execution int
	fault     string // the last that had begun
}

// sightings returns all whose meaning is not expected, in order.
func (u *userSuite) sightings() (all []Sighting) {
	study := u.study()
	afterPass := true
	for _, x := range u.commands.suiteTries() {
		for _, f := range x.Seen.Failures {
			if !x.Kind.Drives() || u.isCalm(x) {
				break
			}
			if meaning := study.Judge(x.Seen, f, afterPass); meaning != suite.Expected {
				all = append(all, Sighting{f, x.Round, meaning, x.Number, u.lastFaultBefore(x.To)})
			}
		}
		afterPass = hasSucceeded(x)
	}
	return all
}

func nameOfFault(f check.Fault) string { return f.Name + ": " + f.Target }

func (u *userSuite) lastFaultBefore(when int64) (name string) {
	for _, f := range u.course.Faults {
		if f.From < when {
			name = nameOfFault(f)
		}
	}
	return name
}

// wrongResultIn returns the wrong result of an execution, and prefers one that has recurred. Only a study can tell that it is one.
// If the study was cancelled, any sighting may be one.
func (u *userSuite) wrongResultIn(x runfolder.Execution) (wrong Sighting, found bool) {
	if u.record == nil {
		return wrong, false
	}
	for _, s := range u.seen {
		mayBeWrong := s.meaning == suite.Wrong || u.record.Cancelled
		if s.execution == x.Number && mayBeWrong && (!found || u.isConfirmed(s)) {
			wrong, found = s, true
		}
	}
	return wrong, found
}

func (u *userSuite) isConfirmed(s Sighting) bool {
	return u.record.Repeats[s.Form()].Confirm(u.record.Study)
}

func (u *userSuite) suiteAsLoad(f check.Finding) []trouble {
	x, found := u.commands.tryOf(f)
	if _, isWrong := u.wrongResultIn(x); !found || !x.Suite || !x.Kind.Drives() || x.Outcome != runfolder.Tolerated || isWrong {
		return nil
	}
	return because("that is allowed while faults act")
}

// notRepeated explains a wrong result that may be a flake, or what a slow service causes.
func (u *userSuite) notRepeated(f check.Finding) []trouble {
	x, found := u.commands.tryOf(f)
	wrong, isWrong := u.wrongResultIn(x)
	switch {
	case !found || !isWrong || u.isConfirmed(wrong):
		return nil
	case u.record.Cancelled:
		return because(studyCancelled)
	case !u.record.Study.Complete:
		return because("but the experiments could not show how the test fails when a service is merely slow")
	}
	repeats := u.record.Repeats[wrong.Form()]
	return because(fmt.Sprintf("but it recurred in only %d of %d further runs, which a flaky test can explain",
		len(repeats.Recurred), repeats.Missed+len(repeats.Recurred)))
}

// unclearNotes quotes some tests whose failure under faults is neither expected nor surely wrong.
func (u *userSuite) unclearNotes() (notes []string) {
	const most = 3
	quoted := map[string]bool{}
	for _, s := range u.seen {
		if !quoted[s.Form()] && len(notes) < most {
			quoted[s.Form()] = true
			notes = append(notes, fmt.Sprintf("under a fault, %s; its requests were answered, but it may only have waited too briefly", s.Failure))
		}
	}
	return notes
}

// NeedsStudy reports whether experiments with the suite could change the verdict of a run. It also returns the longest time of a request
// in the tries that are in question.
func NeedsStudy(result runfolder.Result) (slowest time.Duration, needs bool) {
	hasFailed := func(f check.Finding) bool { return f.Kind == check.KindCommand }
	if result.Interrupted || !slices.ContainsFunc(result.Findings, hasFailed) {
		return 0, false
	}
	folder, err := runfolder.Open(result.Folder)
	if err != nil { // it has just been judged
		return 0, false
	}
	j, err := open(folder)
	if err != nil {
		return 0, false
	}
	for _, f := range result.Findings {
		x, isOfSuite := j.commands.tryOf(f)
		if f.Verdict == check.Fail && !(isOfSuite && x.Suite) {
			return 0, false
		}
	}
	for _, s := range j.suite.seen {
		slowest = max(slowest, j.commands.Executions[s.execution].Seen.Slowest)
	}
	hasLasted := func(x runfolder.Execution) bool { return x.Outcome == runfolder.Failed && !j.suite.isCalm(x) }
	return slowest, len(j.suite.seen) > 0 || slices.ContainsFunc(j.commands.suiteTries(), hasLasted)
}

// WrongResults returns the first sighting of each form in a run that has a study.
func WrongResults(folder *runfolder.Folder) (all []Sighting, err error) {
	j, err := open(folder)
	if err != nil {
		return nil, err
	}
	for _, s := range j.suite.seen {
		if s.meaning == suite.Wrong && !slices.ContainsFunc(all, s.isLike) {
			all = append(all, s)
		}
	}
	return all, nil
}

func (s Sighting) isLike(other Sighting) bool { return s.Form() == other.Form() }

// TriesUntil returns how many answered tries a repeat of a run took until a wrong result recurred; 0 if it did not. It counts from the
// fault after which that had come before, or else from the first.
func TriesUntil(before Sighting, repeat *runfolder.Folder) (tries int, err error) {
	j, err := open(repeat)
	if err != nil {
		return 0, err
	}
	at := slices.IndexFunc(j.suite.seen, before.isLike)
	if at < 0 {
		return 0, nil
	}
	again := j.commands.Executions[j.suite.seen[at].execution]
	from := j.course.Faults[0].From
	for _, f := range j.course.Faults {
		if nameOfFault(f) == before.fault && f.From < again.To {
			from = f.From
			break
		}
	}
	study := j.suite.study()
	for _, x := range j.commands.suiteTries() {
		if from < x.To && x.To <= again.To && study.IsAnswered(x.Seen) {
			tries++
		}
	}
	return tries, nil
}

// warnings returns the failures of tests that neither fail the run nor are explained.
func (u *userSuite) warnings() (all []runfolder.Warning) {
	for _, note := range u.unclearNotes() {
		all = append(all, runfolder.Warning{Check: plan.FindCommand, Text: note})
	}
	return all
}
