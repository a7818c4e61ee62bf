package suite

import (
	"cmp"
	"slices"
	"strings"
)

// The limits of a reader.
const (
	mostFailures   = 200 // of one try
	mostUsualLines = 100_000
)

// NoReport is the advice for a suite whose failure names no test.
const NoReport = "for the name and the assertion of each test, let the suite write JUnit XML into $WHITEWATER_WORK, or use `go test -json`"

// Reader finds the failures in the tries of one suite. Its zero value is ready for use.
type Reader struct {
	usual       map[string]bool // of the lines of tries that have passed: their fingerprint, or else markOfValues
	ignored     map[string]bool // by the name of a test
	hasReported bool            // a try that has passed had a report
	hasCounted  bool            // and tests in it
	isOfGoTest  bool

	isOfPlaywright bool

	// IgnoresAll makes ExitedWell ignore each test that fails, from then on.
	IgnoresAll bool
}

// Ignore takes tests that fail without faults, although the suite exits with 0. Their failures no longer count.
func (r *Reader) Ignore(tests ...string) {
	if r.ignored == nil {
		r.ignored = map[string]bool{}
	}
	for _, test := range tests {
		r.ignored[test] = true
	}
}

// reading is the output and the reports of one try.
type reading struct {
	results
	lines   []string
	goTests []goTest // that have failed
	// isAborted means that the failures are from the output of Go, and that this does not tie them to single tests.
	isAborted bool
}

// read prefers JUnit XML to the output of Go, unless only that has a failure.
func (r *Reader) read(output string, reports []Report) reading {
	run, plain := decodeGoTest(output)
	lines := slices.DeleteFunc(withoutColours(plain), func(line string) bool { return strings.TrimSpace(line) == "" })
	isVerbose := !run.isReported
	if isVerbose {
		run = decodeVerboseGoTest(lines)
	}
	if !run.isReported {
		run.addQuietTests()
	}
	got := reading{results: resultsOfJUnit(reports), lines: lines, goTests: run.failed}
	ofGo := r.resultsOfGo(run)
	sortByStart(ofGo.names, lines)
	saysMore := !got.isReported || len(ofGo.failures) > 0 || ofGo.passed > got.passed
	if len(got.failures) == 0 && saysMore {
		ofGo.unread = got.unread
		ofGo.wasWhole = isVerbose
		got.results = ofGo
		got.isAborted = !run.isReported || len(run.failed) == 0 || (isVerbose && slices.ContainsFunc(lines, goAbort.MatchString))
	}
	got.addReruns(lines)
	return got
}

// ExitedWell returns a try whose exit code was 0 with the results of its tests. It has failed if one of them has.
func (r *Reader) ExitedWell(try Try, output string, reports []Report) Try {
	got := r.read(output, reports)
	got.isReported = got.isReported || r.hasReported // a runner that crashes behind a pipe only leaves its report out
	if r.IgnoresAll {
		for _, f := range got.failures {
			r.Ignore(f.uniqueName())
		}
	}
	try = got.without(r.ignored).addTo(try)
	if !try.HasFailed() {
		try.IsEmpty = try.IsEmpty || (r.hasCounted && got.passed == 0) // also if the crash has left half a report
		r.hasCounted = r.hasCounted || got.passed > 0
		r.hasReported = got.isReported
		r.isOfGoTest = slices.ContainsFunc(got.lines, goPackageEnd.MatchString)
		r.isOfPlaywright = slices.ContainsFunc(reports, Report.isOfOwnReporter)
		r.learnUsual(got)
	}
	return try
}

// IsOfGoTest reports whether the command "go test" has printed the last try that has passed.
func (r *Reader) IsOfGoTest() bool { return r.isOfGoTest }

// IsOfPlaywright reports whether the harness's reporter for Playwright has written a report of the last try that has passed.
func (r *Reader) IsOfPlaywright() bool { return r.isOfPlaywright }

// learnUsual takes a try that has passed. Its lines say nothing about a failure, except for those of ignored tests.
func (r *Reader) learnUsual(pass reading) {
	if r.usual == nil {
		r.usual = map[string]bool{}
	}
	isOfFailure := map[string]bool{}
	for _, t := range pass.goTests {
		for _, line := range t.lines {
			isOfFailure[line] = true
		}
	}
	for _, line := range pass.lines {
		if len(r.usual) < mostUsualLines && !isOfFailure[line] {
			r.usual[cmp.Or(fingerprint(line), markOfValues(line))] = true
		}
	}
}

// Failed returns a try with another exit code, with the results of its tests: at least one failure.
func (r *Reader) Failed(try Try, output string, reports []Report) Try {
	got := r.read(output, reports)
	if len(got.failures) == 0 || got.isAborted {
		return r.failedAsWhole(try, got)
	}
	if got.wasWhole {
		former := failureOfOutput(got.lines, r.unusual(got.lines))
		try.Former = &former
	}
	if rest := got.without(r.ignored); len(rest.failures) > 0 {
		return rest.addTo(try)
	}
	return got.addTo(try)
}

// failedAsWhole returns a try with one failure that stands for all its output.
func (r *Reader) failedAsWhole(try Try, got reading) Try {
	whole := failureOfOutput(got.lines, r.unusual(got.lines))
	if name := goTestOfFailure(got.lines); name != "" {
		former := whole
		try.Former = &former
		whole.Heading = name
	}
	if slices.ContainsFunc(got.lines, goTimeout.MatchString) && !goTimeout.MatchString(whole.Assertion) {
		whole.Detail = cmp.Or(whole.Detail, "(a package has timed out)")
	}
	whole.Course = r.coursesUntilAbort(got.lines)
	return results{failures: []Failure{whole}, skipped: got.skipped, unread: got.unread}.addTo(try)
}

func (r *Reader) unusual(lines []string) []string {
	isUsual := func(line string) bool {
		mark := fingerprint(line)
		return mark != "" && r.usual[mark]
	}
	return slices.DeleteFunc(slices.Clone(lines), isUsual)
}
