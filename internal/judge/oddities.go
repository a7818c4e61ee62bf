package judge

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// Grade says how much the failure of a test speaks against the system.
type Grade int

// The grades, the gravest last.
const (
	Excusable   Grade = iota // a slow service or old data can cause it
	Unexplained              // only an error in the same pass keeps it from being a wrong result
	WrongResult
)

// Oddity is a sighting as the search for its fault needs it.
type Oddity struct {
	Warning runfolder.Warning // its time is the end of the pass
	Said    string            // by the test
	Grade   Grade
	// AfterPass means that the pass before it has left nothing behind.
	AfterPass bool
	// IsAlsoClean means that the test has got the same result in its control, where the request was lost.
	IsAlsoClean bool
	// During are the faults that have acted in its pass, and Unnoticed those of them for which the suite has got no refusal.
	During, Unnoticed []check.Fault
}

// oddities returns one for each sighting, the gravest first.
func (u *userSuite) oddities() (all []Oddity) {
	for _, s := range u.gravestFirst() {
		x := u.commands.Executions[s.execution]
		o := Oddity{Warning: u.warningAbout(s), Said: s.Failure.String(), Grade: u.gradeOf(s), AfterPass: s.afterPass}
		o.IsAlsoClean = s.control == suite.AlsoClean
		o.During = u.faultsIn(x)
		o.Unnoticed = unnoticed(o.During, x.Seen.Stops)
		all = append(all, o)
	}
	return all
}

func (u *userSuite) faultsIn(x runfolder.Execution) []check.Fault {
	return slices.DeleteFunc(slices.Clone(u.course.Faults), func(f check.Fault) bool { return !actsBetween(f, x.From, x.To) || !f.HadEffect() })
}

// countRefusals returns a number for each fault. A refusal belongs to the last fault that has acted during its request.
func countRefusals(faults []check.Fault, stops []suite.Stop) []float64 {
	refusals := make([]float64, len(faults))
	for _, stop := range stops {
		for n, f := range slices.Backward(faults) {
			if stop.Refused && f.HadEffect() && actsBetween(f, stop.Sent, stop.Ended) {
				refusals[n]++
				break
			}
		}
	}
	return refusals
}

// unnoticed returns the faults with more hits than refusals.
func unnoticed(faults []check.Fault, stops []suite.Stop) (all []check.Fault) {
	refusals := countRefusals(faults, stops)
	for n, f := range faults {
		if refusals[n] < max(1, f.Effect[stage.EffectHits]) {
			all = append(all, f)
		}
	}
	return all
}

// Masked returns the faults of a run for which no request of the suite was refused.
func Masked(faults []check.Fault, commands runfolder.Commands) (all []check.Fault) {
	var stops []suite.Stop
	for _, x := range commands.Executions {
		stops = append(stops, x.Seen.Stops...)
	}
	for n, refusals := range countRefusals(faults, stops) {
		if refusals == 0 {
			all = append(all, faults[n])
		}
	}
	return all
}

func actsBetween(f check.Fault, from, to int64) bool {
	return f.From <= to && (f.To == 0 || f.To >= from)
}

func (u *userSuite) gradeOf(s Sighting) Grade {
	switch {
	case u.record != nil && s.isWrong():
		return WrongResult
	case s.meaning == suite.Waited, s.meaning == suite.Tripped:
		return Excusable
	}
	return Unexplained
}

func (u *userSuite) gravestFirst() []Sighting {
	return slices.SortedStableFunc(slices.Values(u.seen), func(a, b Sighting) int { return cmp.Compare(u.gradeOf(b), u.gradeOf(a)) })
}

// warnings returns the failures of tests that neither fail the run nor are explained: one for each form in each round.
func (u *userSuite) warnings() (all []runfolder.Warning) {
	const most = 3 // in a round
	quoted := map[int][]Sighting{}
	for _, s := range u.gravestFirst() {
		inRound := quoted[s.Round]
		isSaid := func(other Sighting) bool {
			hasSameLimit := s.limit != "" && s.limit == other.limit && s.meaning == other.meaning
			return s.isLike(other) || (s.rejection != "" && s.rejection == other.rejection) || hasSameLimit
		}
		if u.gradeOf(s) == WrongResult || len(inRound) == most || slices.ContainsFunc(inRound, isSaid) {
			continue
		}
		quoted[s.Round] = append(inRound, s)
		all = append(all, u.warningAbout(s))
	}
	return all
}

func (u *userSuite) warningAbout(s Sighting) runfolder.Warning {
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
func (u *userSuite) doubtAbout(s Sighting) string {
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
