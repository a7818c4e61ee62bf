package survey

import (
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/plan/selector"
	"whitewater/internal/runfolder"
)

// Reach knows which test causes which requests.
type Reach struct {
	survey *Survey // each test is one of its runs
	tests  []runfolder.SingleTest

	isTwin   []bool // an earlier test makes the same calls, so it probably checks the same
	isNeeded []bool // a test that cannot run alone may check what this one has done
}

// NewReach takes the tests that have each run alone, and a function that shows all requests of their run.
func NewReach(serviceOf func(node string) string, tests []runfolder.SingleTest, each func(func(request.Record)) error) (*Reach, error) {
	r := &Reach{survey: NewSurvey(serviceOf), tests: tests}
	var runs []Span
	for _, t := range tests {
		runs = append(runs, Span{t.From, t.To})
	}
	r.survey.FollowCalls(runs)
	calls := make([][]string, len(tests))
	err := each(func(one request.Record) {
		r.survey.Add(one)
		if run := r.survey.runAt(one.Sent); run >= 0 && serviceOf(one.From) == selector.Clients {
			calls[run] = append(calls[run], one.Name)
		}
	})
	isSeen := map[string]bool{}
	for n, t := range tests {
		course := strings.Join(calls[n], "\n")
		r.isTwin = append(r.isTwin, isSeen[course])
		isSeen[course] = true
		mayNeedIt := func(later runfolder.SingleTest) bool { return !later.RunsAlone && fileOf(later) == fileOf(t) }
		r.isNeeded = append(r.isNeeded, slices.ContainsFunc(tests[n:], mayNeedIt))
	}
	return r, err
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

// TestTime returns how long a test takes alone, on average.
func (r *Reach) TestTime() time.Duration {
	return time.Duration(r.tests[len(r.tests)-1].To-r.tests[0].From) / time.Duration(len(r.tests))
}

func isTangled(o occurrence) bool { return o.call == request.SeveralCalls }

// IsTangled reports whether parallel tests have hidden the call of some request.
func (s *Survey) IsTangled() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.routes)), func(u *usage) bool { return slices.ContainsFunc(u.occurrences, isTangled) })
}

// Untangle gives a survey of parallel tests the calls of the single ones, which can be told apart. If some test cannot run alone,
// the sites of the samples stay.
func (r *Reach) Untangle(s *Survey) {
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
