package sim

import (
	"fmt"
	"hash/fnv"
	"reflect"

	"whitewater/internal/base/plural"
)

// Shrink looks for the smallest plan that fails the same check: with the fewest faults, then requests, then nodes and
// settings. "runs" limits the number of attempts. The result depends only on the arguments. "progress" gets a line for each pass
// that helped; it may be nil. A plan that does not fail is returned unchanged.
func Shrink(o Options, plan Plan, runs int, progress func(string)) (Plan, Report) {
	o.Trace = nil
	return shrink(func(p Plan) Report { return Run(o, p) }, plan, runs, progress)
}

func shrink(run func(Plan) Report, plan Plan, runs int, progress func(string)) (Plan, Report) {
	s := &shrinker{run: run, left: runs - 1, tried: map[uint64]bool{}, plan: plan, report: run(plan)}
	if s.report.Failure == nil {
		return plan, s.report
	}
	s.tried[key(plan)] = true
	if progress == nil {
		progress = func(string) {}
	}
	for round := 1; ; round++ {
		before := s.accepted
		for _, pass := range passes {
			accepted := s.accepted
			pass.do(s)
			if s.accepted != accepted {
				progress(fmt.Sprintf("round %d, %s: %s left, %s", round, pass.name, size(s.plan), plural.Count(runs-s.left, "run")))
			}
		}
		if s.left <= 0 || s.accepted == before && s.fine {
			return s.plan, s.report
		}
		s.fine = s.accepted == before
	}
}

func size(p Plan) string {
	return fmt.Sprintf("%s, %s, %s", plural.Count(len(p.Faults), "fault"), plural.Count(len(p.Requests), "request"), plural.Count(p.Nodes+p.Spares, "node"))
}

// shrinker holds the smallest plan found so far.
type shrinker struct {
	run      func(Plan) Report
	left     int             // number of runs that are left
	tried    map[uint64]bool // plans, by key
	accepted int
	fine     bool // try single elements, because removing larger groups does not help any more

	plan   Plan
	report Report // the result of running plan
}

// passes run one after another, as long as one of them helps.
var passes = []struct {
	name string
	do   func(*shrinker)
}{
	{"the end", (*shrinker).cutEnd},
	{"faults", (*shrinker).dropFaults},
	{"requests", (*shrinker).dropRequests},
	{"nodes", (*shrinker).dropNodes},
	{"settings", (*shrinker).calm},
	{"faults' own", (*shrinker).easeFaults},
	{"time", (*shrinker).closeGaps},
	{"seeds", (*shrinker).reseed},
}

// otherSeeds are tried when a smaller plan does not fail. Removing events changes the later random numbers, which can hide the bug.
var otherSeeds = []uint64{1, 2, 3}

// manySeeds are tried when nodes are removed. That changes all random draws, and a smaller cluster is worth the extra runs.
var manySeeds = []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}

// accept keeps a plan if it fails the same check, under its own seed or another.
func (s *shrinker) accept(p Plan) bool { return s.acceptUnder(p, otherSeeds) }

func (s *shrinker) acceptUnder(p Plan, seeds []uint64) bool {
	if reflect.DeepEqual(p, s.plan) {
		return false
	}
	if s.acceptAsIs(p) {
		return true
	}
	for _, seed := range seeds {
		p.Seed = seed
		if s.acceptAsIs(p) {
			return true
		}
	}
	return false
}

func (s *shrinker) acceptAsIs(p Plan) bool {
	report, ok := s.fails(p)
	if ok {
		s.plan, s.report = p, report
		s.accepted++
	}
	return ok
}

// fails runs a plan, unless it was run before, and reports whether it fails the same check.
func (s *shrinker) fails(p Plan) (Report, bool) {
	k := key(p)
	if s.left <= 0 || s.tried[k] {
		return Report{}, false
	}
	s.tried[k] = true
	s.left--
	report := s.run(p)
	return report, report.Failure != nil && report.Failure.Check == s.report.Failure.Check
}

func key(p Plan) uint64 {
	h := fnv.New64a()
	fmt.Fprintf(h, "%#v", p)
	return h.Sum64()
}
