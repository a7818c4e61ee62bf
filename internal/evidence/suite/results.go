package suite

import (
	"regexp"
	"slices"
	"time"
)

// mostNames limits the skipped tests and the unread reports that a try names.
const mostNames = 20

// results is what one run of a suite says about its single tests.
type results struct {
	failures []Failure
	passed   int
	names    []string // of those, for a runner
	parents  int      // Go tests that have failed only because a subtest has
	skipped  []string
	ignored  []string
	times    []time.Duration // of all tests in JUnit XML
	named    map[string]int  // how many of those have each name
	unread   []string

	isReported bool // the run has a report, even if that has no test
	wasWhole   bool // an earlier release has taken all output for one failure: see [Try.Former]
}

// without returns the results with the failures of some tests ignored.
func (all results) without(tests map[string]bool) results {
	failures := all.failures
	all.failures = nil
	for _, f := range failures {
		if tests[f.uniqueName()] {
			all.ignored = append(all.ignored, f.uniqueName())
		} else {
			all.failures = append(all.failures, f)
		}
	}
	slices.Sort(all.ignored)
	all.ignored = slices.Compact(all.ignored)
	return all
}

func (all results) addTo(try Try) Try {
	try.Failures = all.failures[:min(len(all.failures), mostFailures)]
	try.Tests = all.passed + all.parents
	try.Passed = selectable(all.names)
	try.Skipped = all.skipped[:min(len(all.skipped), mostNames)]
	try.SkippedCount = len(all.skipped)
	try.Unread = all.unread[:min(len(all.unread), mostNames)]
	try.Ignored = all.ignored
	try.IsEmpty = all.isReported && all.passed+len(all.failures)+len(all.unread) == 0
	try.markBrief(all.times)
	try.markCutShort(all.times)
	return try
}

var goSubtest = regexp.MustCompile(`^(Test|Fuzz)[\pL\d_]*/`)

// selectable leaves out repeated names, and the subtests of Go, which often need each other.
func selectable(names []string) (all []string) {
	isSeen := map[string]bool{"": true}
	for _, name := range names {
		if !isSeen[name] && !goSubtest.MatchString(name) {
			isSeen[name] = true
			all = append(all, name)
		}
	}
	return all
}
