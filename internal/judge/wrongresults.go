package judge

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// FailedTest is a test that has failed under faults, and not for a known harmless reason.
type FailedTest struct {
	suite.Failure
	Round int
	// Hits are the requests at which faults have left work half done meanwhile. Without any, it can have no control.
	Hits []request.Aim
	// Next names the first step whose faults have all begun after its pass; "" if there is none.
	Next string
	// Over names the steps whose faults had all ended before its pass, unless none has acted in that.
	Over []string

	try       suite.Try
	meaning   suite.Meaning
	control   suite.Control
	afterPass bool
	execution int
	fault     string // the last that had begun
	rejection string // see [suite.Study.Rejection]
	limit     string // see [suite.Study.QuotedLimit]

	followsRefusal bool // that rejection does
}

// Key is equal for sightings that one control settles.
func (s FailedTest) Key() string {
	key := fmt.Sprint(s.Form(), " ", s.Hits)
	if s.Course != "" {
		key += " " + s.Course
	}
	return key
}

// sightings returns all whose meaning is not expected, in order.
func (u *userSuite) sightings() (all []FailedTest) {
	study := u.study()
	afterPass := true
	for _, x := range u.commands.suiteTries() {
		for _, f := range x.Seen.Failures {
			if !x.Kind.Drives() || u.isCalm(x) || IsOfAttempt(u.attempts, plan.FindCommand, x.To) {
				break
			}
			s := FailedTest{
				Failure: f, Round: x.Round, Hits: u.halfDoneIn(x),
				try: x.Seen, afterPass: afterPass, execution: x.Number, fault: u.lastFaultBefore(x.To),
			}
			s.control = u.controlOf(s)
			s.meaning = study.Judge(x.Seen, f, suite.Circumstances{AfterPass: afterPass, HalfDone: len(s.Hits) > 0})
			if s.meaning == suite.Wrong && u.wasExcused(s) {
				s.meaning = suite.Waited
			}
			isClean := s.meaning == suite.Stopped && s.control == suite.AlsoClean
			isRecovering := len(u.attempts) > 0 && (s.meaning != suite.Wrong || len(u.faultsIn(x)) == 0) && len(s.Hits) == 0 // each fault has had its own run
			if s.meaning != suite.Expected && !isClean && (!isRecovering || u.isInAttempt(x)) {
				s.Next = u.firstStepAfter(x.To)
				s.Over = u.stepsBefore(x)
				s.rejection = study.Rejection(x.Seen, f)
				s.followsRefusal = s.rejection != "" && study.FollowsRefusal(x.Seen, s.rejection)
				s.limit = study.QuotedLimit(x.Seen, f)
				all = append(all, s)
			}
		}
		afterPass = isCleanPass(x, study)
	}
	return all
}

// wasExcused reports whether an earlier release has taken a failure for a time-out. It repeated all others, and kept no times to compare.
func (u *userSuite) wasExcused(s FailedTest) bool {
	if u.record == nil || !u.record.Study.Complete || !s.try.IsOfEarlierRelease() {
		return false
	}
	_, wasRepeated := u.record.Repeats[s.Form()]
	return !wasRepeated
}

// isWrong reports whether a sighting is a wrong result, as far as the experiments and its control have shown.
func (s FailedTest) isWrong() bool {
	return (s.meaning == suite.Wrong && s.control != suite.AlsoClean) || (s.meaning == suite.Stopped && s.control == suite.Mishandled)
}

// mayHaveOldData reports whether a wrong result has come only after interrupted tries, and no experiment has shown how its test behaves then.
func (u *userSuite) mayHaveOldData(s FailedTest) bool {
	needsNone := func(other FailedTest) bool { return other.afterPass && other.isWrong() && s.isLike(other) }
	return u.record != nil && u.record.Study.HasMissed(s.Failure) && !slices.ContainsFunc(u.seen, needsNone)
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

func (u *userSuite) stepsBefore(x runfolder.Execution) (names []string) {
	acting := u.faultsIn(x)
	for _, f := range u.course.Faults {
		isSameStep := func(other check.Fault) bool { return other.Name == f.Name }
		if len(acting) > 0 && f.From < x.From && !slices.ContainsFunc(acting, isSameStep) {
			names = append(names, f.Name)
		}
	}
	return slices.Compact(names)
}

func (u *userSuite) firstStepAfter(when int64) string {
	for _, f := range u.course.Faults {
		hadBegun := func(other check.Fault) bool { return other.Name == f.Name && other.From <= when }
		if f.From > when && !slices.ContainsFunc(u.course.Faults, hadBegun) {
			return f.Name
		}
	}
	return ""
}

// wrongResultIn returns the wrong result of an execution, and prefers one that has recurred. Only a study can tell that it is one.
// If the study was cancelled, any sighting may be one that no error has stopped.
func (u *userSuite) wrongResultIn(x runfolder.Execution) (wrong FailedTest, found bool) {
	if u.record == nil {
		return wrong, false
	}
	for _, s := range u.seen {
		mayBeWrong := s.isWrong() || (u.record.Cancelled && !u.study().MayBeStopped(s.try))
		if s.execution == x.Number && mayBeWrong && (!found || (u.isConfirmed(s) && !u.mayHaveOldData(s))) {
			wrong, found = s, true
		}
	}
	return wrong, found
}

func (u *userSuite) isConfirmed(s FailedTest) bool {
	return u.record.Repeats[s.Form()].Confirm(u.record.Study)
}

func (u *userSuite) suiteAsLoad(f check.Finding) []trouble {
	x, found := u.commands.tryOf(f)
	if _, isWrong := u.wrongResultIn(x); !found || !x.Suite || !x.Kind.Drives() || x.Outcome != runfolder.Tolerated || isWrong {
		return nil
	}
	if _, fails := u.failedAttempt(x); fails {
		return nil
	}
	return because("that is allowed while faults act")
}

// notRepeated explains a wrong result that may be a flake, or what a slow service causes.
func (u *userSuite) notRepeated(f check.Finding) []trouble {
	x, found := u.commands.tryOf(f)
	wrong, isWrong := u.wrongResultIn(x)
	switch {
	case !found || !isWrong:
		return nil
	case u.mayHaveOldData(wrong):
		return because(notInterrupted)
	case u.isConfirmed(wrong):
		return nil
	case u.record.Cancelled:
		return because(studyCancelled)
	case !u.record.Study.Complete:
		return because("but calibration could not show how the test fails when a service is merely slow")
	}
	repeats := u.record.Repeats[wrong.Form()]
	return because(fmt.Sprintf("but it recurred in only %d of %s, which a flaky test can explain",
		len(repeats.Recurred), plural.Count(repeats.Missed+len(repeats.Recurred), "further run")))
}

// StudyNeed says what a run asks of experiments with the suite.
type StudyNeed struct {
	Slowest   time.Duration // the longest time of a request in the tries that are in question
	NoKills   bool          // none of them can have found the leftovers of another
	OnlyKills bool          // attempts have judged all failures under faults, so it does not matter how tests fail in an outage
	Stuck     suite.Failure // the only one of a suite that has not passed again; empty if there are others
}

// NeedsStudy reports whether experiments with the suite could change the verdict or the warnings of a run.
func NeedsStudy(result runfolder.Result) (need StudyNeed, needs bool) {
	hasFailed := func(f check.Finding) bool { return f.Kind == check.KindCommand }
	if result.Interrupted || !slices.ContainsFunc(result.Findings, hasFailed) {
		return need, false
	}
	folder, err := runfolder.Open(result.Folder)
	if err != nil { // it has just been judged
		return need, false
	}
	j, err := open(folder)
	if err != nil {
		return need, false
	}
	for _, f := range result.Findings {
		x, isOfSuite := j.commands.tryOf(f)
		if f.Verdict == check.Fail && !(isOfSuite && x.Suite) {
			return need, false
		}
	}
	hasLasted := func(x runfolder.Execution) bool {
		return x.Outcome == runfolder.Failed && !j.suite.isCalm(x) && !j.commands.countsAsPassed(x)
	}
	isAllowedAnyway := func(f check.Finding) bool {
		_, isLasting := j.suite.lastingFailure(f)
		return isLasting && f.Excuse == excuseUnnoticed
	}
	tries := j.commands.suiteTries()
	last := slices.IndexFunc(tries, hasLasted)
	lasts := last >= 0 && !slices.ContainsFunc(result.Findings, isAllowedAnyway)
	if lasts && len(tries[last].Seen.Failures) == 1 {
		need.Stuck = tries[last].Seen.Failures[0]
	}
	need.NoKills = !lasts
	need.OnlyKills = len(j.suite.attempts) > 0 && len(j.suite.seen) == 0
	for _, s := range j.suite.seen {
		need.Slowest = max(need.Slowest, s.try.Slowest)
		need.NoKills = need.NoKills && s.afterPass
	}
	return need, len(j.suite.seen) > 0 || lasts
}

// Questions are what is left to settle in a run that has a study.
type Questions struct {
	Wrong        []FailedTest // the first wrong result of each form
	Uncontrolled []FailedTest // the first failed test of each key that lacks its control
	Trips        []suite.Try  // see possibleTrips
	// HasClearResult means that old data cannot explain one of the wrong results.
	HasClearResult bool
}

// QuestionsOf returns those of a run.
func QuestionsOf(folder *runfolder.Folder) (q Questions, err error) {
	j, err := open(folder)
	if err != nil {
		return q, err
	}
	for _, s := range j.suite.seen {
		if s.isWrong() && !j.suite.mayHaveOldData(s) && !slices.ContainsFunc(q.Wrong, s.isLike) {
			q.Wrong = append(q.Wrong, s)
		}
		hasKey := func(other FailedTest) bool { return other.Key() == s.Key() }
		if s.lacksControl() && !slices.ContainsFunc(q.Uncontrolled, hasKey) {
			q.Uncontrolled = append(q.Uncontrolled, s)
		}
	}
	q.Trips = j.suite.possibleTrips()
	q.HasClearResult = slices.ContainsFunc(j.suite.seen, func(s FailedTest) bool { return s.isWrong() && s.afterPass })
	return q, nil
}

func (s FailedTest) isLike(other FailedTest) bool { return s.Form() == other.Form() }

// recursAs reports whether a sighting in a repeat is this one again. A fault hits the test that runs at that moment, so another test
// counts too, if only the same half-done work can explain both.
func (s FailedTest) recursAs(again FailedTest, study suite.Study) bool {
	if suite.SameMessage(again.Failure, s.Failure) {
		return true
	}
	hasSameCause := s.control == suite.Mishandled && slices.Equal(s.Hits, again.Hits)
	isWrong := again.meaning == suite.Wrong && again.afterPass
	return hasSameCause && isWrong && suite.SameNumbers(again.Failure, s.Failure) && !suite.IsInAnyTest(s.Failure, study.Calm)
}

// TriesUntil returns how many tries a repeat of a run took until a wrong result recurred; 0 if it did not. It counts from the
// fault after which that had come before, or else from the first, and leaves out other tries that an error may have stopped.
func TriesUntil(before FailedTest, repeat *runfolder.Folder) (tries int, err error) {
	j, err := open(repeat)
	if err != nil {
		return 0, err
	}
	study := j.suite.study()
	at := slices.IndexFunc(j.suite.seen, func(s FailedTest) bool { return before.recursAs(s, study) })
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
	for _, x := range j.commands.suiteTries() {
		if from < x.To && x.To <= again.To && (x.Number == again.Number || !study.MayBeStopped(x.Seen)) {
			tries++
		}
	}
	return tries, nil
}
