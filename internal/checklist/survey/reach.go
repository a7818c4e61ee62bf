package survey

import (
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/campaign/memory"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/runfolder"
)

// Reach knows which test causes which requests.
type Reach struct {
	survey *Survey // each test is one of its runs
	tests  []runfolder.SingleTest

	isTwin   []bool // an earlier test makes the same calls, so it probably checks the same
	isNeeded []bool // a test that cannot run alone may check what this one has done
	isNew    []bool // see [listed.Pick]
}

// NewReach takes all tests of a selection, and a function that shows all requests of their run.
func NewReach(serviceOf func(node string) string, tests []runfolder.SingleTest, each func(func(request.Record)) error) (*Reach, error) {
	r := &Reach{survey: NewSurvey(serviceOf), tests: slices.Clone(tests), isNew: make([]bool, len(tests))}
	var runs []Span
	for _, t := range tests {
		runs = append(runs, Span{t.From, t.To})
	}
	r.survey.FollowCalls(runs)
	err := each(r.survey.Add)
	r.survey.noteScrutiny()
	r.compareTests(r.survey.traces())
	return r, err
}

// compareTests takes the traces of each.
func (r *Reach) compareTests(traces [][]memory.CallTrace) {
	r.isTwin, r.isNeeded = nil, nil
	isSeen := map[string]bool{}
	for n, t := range r.tests {
		var calls strings.Builder
		for _, c := range traces[n] {
			if c.Call != memory.KeyOf(trap.Background) {
				calls.WriteString(string(c.Call))
			}
		}
		r.isTwin = append(r.isTwin, isSeen[calls.String()])
		isSeen[calls.String()] = true
		mayNeedIt := func(later runfolder.SingleTest) bool { return !later.RunsAlone && fileOf(later) == fileOf(t) }
		r.isNeeded = append(r.isNeeded, slices.ContainsFunc(r.tests[n:], mayNeedIt))
	}
}

// fileOf returns "" unless the name of a test has its file, as under pytest.
func fileOf(t runfolder.SingleTest) string {
	if file, _, has := strings.Cut(t.Name, "::"); has {
		return file
	}
	return ""
}

// standsAlone reports whether a test runs alone, and the next one does not need it.
func (r *Reach) standsAlone(n int) bool {
	return r.tests[n].RunsAlone && (!r.isNeeded[n] || r.tests[n+1].RunsAlone)
}

// Tests returns all, in the suite's order.
func (r *Reach) Tests() []runfolder.SingleTest { return r.tests }

// TestTime returns how long a test takes alone, on average.
func (r *Reach) TestTime() time.Duration {
	var sum time.Duration
	for _, t := range r.tests {
		sum += time.Duration(t.To - t.From)
	}
	return sum / time.Duration(len(r.tests))
}

func isTangled(o occurrence) bool { return o.call == request.SeveralCalls }

// IsTangled reports whether parallel tests have hidden the call of some request.
func (s *Survey) IsTangled() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.routes)), func(u *usage) bool { return slices.ContainsFunc(u.occurrences, isTangled) })
}

// untangle gives a survey of parallel tests the calls of the single tests, which can be told apart. If some test cannot run alone,
// the sites of the samples stay.
func (r *Reach) untangle(s *Survey) {
	hasAll := !slices.ContainsFunc(r.tests, func(t runfolder.SingleTest) bool { return !t.RunsAlone })
	isUsual := map[string]bool{"": true}
	for _, name := range s.calls {
		isUsual[name] = true
	}
	maps.Copy(s.calls, r.survey.calls)
	for one, u := range s.routes {
		alone := r.survey.routes[one]
		if alone == nil || len(alone.occurrences) == 0 || !slices.ContainsFunc(u.occurrences, isTangled) {
			continue
		}
		u.wasJobInEachRun = s.isJobInEachRun(u)
		u.occurrences = slices.DeleteFunc(u.occurrences, func(o occurrence) bool { return hasAll || !isTangled(o) })
		for run := range s.runs {
			for _, o := range alone.occurrences {
				isInThisRun := isUsual[s.calls[o.call]] || run == len(s.runs)-1 // see ChangingCalls
				if isInThisRun && r.tests[o.run].RunsAlone {
					o.run = run
					u.occurrences = append(u.occurrences, o)
				}
			}
		}
	}
}
