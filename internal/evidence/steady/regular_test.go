package steady

import (
	"slices"
	"testing"
	"time"
)

const statistics = "UPDATE statistics"

// passWith is a pass of some length. It has one order, and updates the statistics so many times.
func (r *suiteRun) passWith(length time.Duration, jobs int) {
	r.age += length
	for _, name := range append(slices.Repeat([]string{statistics}, jobs), "INSERT orders") {
		r.Note(Request{From: "app", To: "db", Name: name, Writes: true, Ended: origin(r.age)})
	}
	r.NotePass(origin(r.age))
}

// lacksAfterRound makes a fault, and then only orders for longer than the time of recovery.
func (r *suiteRun) lacksAfterRound() []Lack {
	r.fault()
	deadline := origin(r.age + recoveryTime)
	for range 30 {
		r.passWith(second, 0)
	}
	return r.Missing(origin(r.age), deadline, Ended)
}

func TestUndecided_TellsAStartUpJobFromWorkOfTheLoad(t *testing.T) {
	for name, c := range map[string]struct {
		jobs       []int // in each pass before the first fault is due
		later      int   // in each further pass
		mostPasses int
	}{
		"two jobs, in both first passes":   {[]int{2, 2}, 0, 4},
		"a job across the end of a pass":   {[]int{0, 5, 5}, 0, 4},
		"a job that outlasts quick passes": {[]int{0, 0, 0, 0, 0, 0, 5, 5, 5, 5}, 0, 4},
		"work in each of two passes":       {[]int{2, 2}, 2, 1},
		"work in each of three passes":     {[]int{2, 2, 2}, 2, 0},
		"a worker that lags":               {[]int{0, 0, 0, 5, 5}, 5, 2},
	} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Suite, false)
		for _, jobs := range c.jobs {
			r.passWith(second, jobs)
		}
		waited := 0
		for ; r.Undecided(origin(r.age)) != ""; waited++ {
			r.passWith(second, c.later)
		}
		lacks := r.lacksAfterRound()
		isAccused := len(lacks) == 1 && lacks[0].IsFailure() && !lacks[0].Unsure
		isWork := c.later > 0
		if waited > c.mostPasses || isAccused != isWork || (!isWork && len(lacks) > 0) {
			t.Errorf("%s: the first fault has waited for %d passes, and this is missing: %+v", name, waited, lacks)
		}
	}
}

func TestUndecided_OutlastsASlowJobOfAWorker(t *testing.T) {
	r := newSuiteRun()
	r.BeginLoad(origin(r.age), Suite, false)
	for _, jobs := range []int{2, 2, 0, 0, 0} {
		r.passWith(second/2, jobs)
	}
	if r.Undecided(origin(r.age)) == "" {
		t.Error("the first fault may begin, and the worker's request is never demanded")
	}
}

func TestMissing_ABurstAcrossATickIsNoProofOfWork(t *testing.T) {
	r := newSuiteRun()
	r.BeginLoad(origin(r.age), Suite, false)
	r.passWith(second, 2)
	r.passWith(slot/5, 2)
	r.passWith(3*second, 2)
	if lacks := r.lacksAfterRound(); len(lacks) != 1 || !lacks[0].Unsure {
		t.Errorf("this is missing: %+v", lacks)
	}
}

func TestMissing_ABriefRequestOfALongSuiteNeedsASecondRun(t *testing.T) {
	run := func(known State) (*suiteRun, []Lack) {
		r := newSuiteRun()
		r.known = known
		if known != nil {
			r.age = 2 * time.Minute
		}
		r.BeginLoad(origin(r.age), Suite, false)
		r.passWith(30*second, 3)
		r.passWith(tick, 3)
		if what := r.Undecided(origin(r.age)); what != "" {
			t.Errorf("the first fault waits for %s", what)
		}
		r.fault()
		r.age += time.Minute
		r.See(origin(r.age), []Look{{Node: "app", Began: origin(r.age), Runs: true}})
		return r, r.lacksAfterRound()
	}
	r, first := run(nil)
	r.Blame(first)
	_, later := run(r.Record(false).Services)
	if len(first) != 1 || !first[0].Unsure || len(later) != 1 || later[0].Unsure || !later[0].IsFailure() {
		t.Errorf("first %+v is missing, and then %+v", first, later)
	}
}

func TestMissing_RestartsMakeNoJobRegular(t *testing.T) {
	for name, c := range map[string]struct {
		jobs []int // in each pass after a restart
		want string
	}{
		"start-up jobs":      {[]int{2, 0, 2}, ""},
		"either":             {[]int{2, 2, 2}, "warning"},
		"a worker that lags": {[]int{2, 2, 2, 2}, "failure"},
	} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Suite, false)
		r.passWith(second, 0)
		r.passWith(second, 2)
		for range 3 {
			r.fault()
			r.See(origin(r.age), []Look{{Node: "app", Began: origin(r.age), Runs: true}})
			for _, jobs := range c.jobs {
				r.passWith(second, jobs)
			}
			r.BeginRound(origin(r.age))
		}
		got := ""
		for _, lack := range r.lacksAfterRound() {
			got += map[bool]string{true: "failure", false: "warning"}[lack.IsFailure()]
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestMissing_AFaultInTheFirstPassHidesNoWorker(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Drivers, false)
		r.passWith(second, 2)
		r.fault()
		if restarts {
			r.See(origin(r.age), []Look{{Node: "app", Began: origin(r.age), Runs: true}})
		}
		r.passWith(second, 2)
		r.passWith(second, 2)
		r.BeginRound(origin(r.age))
		if lacks := r.lacksAfterRound(); len(lacks) != 1 || !lacks[0].IsFailure() {
			t.Errorf("with a restart: %v, this is missing: %+v", restarts, lacks)
		}
	}
}
