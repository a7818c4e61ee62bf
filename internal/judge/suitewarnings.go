package judge

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// grade says how much the failure of a test speaks against the system.
type grade int

// The grades, the gravest last.
const (
	excusable   grade = iota // a slow service or old data can cause it
	unexplained              // only an error in the same pass keeps it from being a wrong result
	wrongResult
)

func (u *userSuite) faultsIn(x runfolder.Execution) []check.Fault {
	return slices.DeleteFunc(slices.Clone(u.course.Faults), func(f check.Fault) bool { return !actsBetween(f, x.From, x.To) || !f.HadEffect() })
}

func actsBetween(f check.Fault, from, to int64) bool {
	return f.From <= to && (f.To == 0 || f.To >= from)
}

func (u *userSuite) gradeOf(s FailedTest) grade {
	switch {
	case u.record != nil && s.isWrong():
		return wrongResult
	case s.meaning == suite.Waited, s.meaning == suite.Tripped:
		return excusable
	}
	return unexplained
}

func (u *userSuite) gravestFirst() []FailedTest {
	return slices.SortedStableFunc(slices.Values(u.seen), func(a, b FailedTest) int { return cmp.Compare(u.gradeOf(b), u.gradeOf(a)) })
}

// warnings returns the failures of tests that neither fail the run nor are explained: one for each form in each round.
func (u *userSuite) warnings() (all []runfolder.Warning) {
	const most = 3 // in a round
	quoted := map[int][]FailedTest{}
	for _, s := range u.gravestFirst() {
		inRound := quoted[s.Round]
		isSaid := func(other FailedTest) bool {
			hasSameLimit := s.limit != "" && s.limit == other.limit && s.meaning == other.meaning
			return s.isLike(other) || (s.rejection != "" && s.rejection == other.rejection) || hasSameLimit
		}
		if u.gradeOf(s) == wrongResult || len(inRound) == most || slices.ContainsFunc(inRound, isSaid) {
			continue
		}
		quoted[s.Round] = append(inRound, s)
		all = append(all, u.warningAbout(s))
	}
	return slices.Concat(all, u.newSkips(), u.gapsInReports())
}

func (u *userSuite) warningAbout(s FailedTest) runfolder.Warning {
	text := fmt.Sprintf("under a fault, %s; %s", s.Failure, u.doubtAbout(s))
	if s.rejection != "" && s.meaning == suite.Stopped { // the same for each test that meets it
		text = fmt.Sprintf("under a fault, %s, and a test failed on that; this status blames the client, who will not try again", s.rejection)
		if s.followsRefusal {
			text += "; but an earlier request of that pass had failed, which the test may have overlooked"
		}
	}
	if s.limit != "" && s.meaning == suite.Stopped {
		text = fmt.Sprintf("%s, and a test failed on that, which may need no fault: %s", s.limit, suite.RaiseLimit)
	} else if s.limit != "" {
		text += "; " + suite.RaiseLimit
	}
	return runfolder.Warning{Check: plan.FindCommand, Text: text, When: u.commands.Executions[s.execution].To}
}

// doubtAbout says why a sighting is only a warning.
func (u *userSuite) doubtAbout(s FailedTest) string {
	switch {
	case s.meaning == suite.Waited:
		return "it may only have waited too briefly, or its work was lost: check that in an eventually_ command"
	case s.meaning == suite.Tripped:
		return "it may have found the data of an interrupted run: " + ownData
	case s.control == suite.AlsoClean:
		return "no error stopped it, but it also fails so if the request is lost before any work is done"
	case !u.isStudied():
		return "calibration has not shown whether a service that is slow or down causes that"
	}
	return "a failed request may have caused that, but calibration never showed this failure"
}
