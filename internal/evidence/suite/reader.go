package suite

import (
	"cmp"
	"slices"
	"strings"
	"time"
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
	usual map[string]bool // of the lines of tries that have passed: their fingerprint, or else markOfValues
}

// Passed takes the output of a try that has passed. Such lines say nothing about a failure. It returns how many tests have run;
// 0 if the suite does not say.
func (r *Reader) Passed(output string, reports [][]byte) (tests int) {
	if r.usual == nil {
		r.usual = map[string]bool{}
	}
	_, inOutput, plain := decodeGoTest(output)
	for _, line := range withoutColours(plain) {
		if len(r.usual) < mostUsualLines {
			r.usual[cmp.Or(fingerprint(line), markOfValues(line))] = true
		}
	}
	_, inText := decodeVerboseGoTest(withoutColours(plain))
	return max(testsIn(reports), cmp.Or(inOutput, inText))
}

func testsIn(reports [][]byte) (tests int) {
	for _, report := range reports {
		if n, isFit := surveyJUnit(report); isFit {
			tests += n
		}
	}
	return tests
}

// Failed returns a try that has failed with the results of its tests: at least one failure. "reports" are the XML files that it has written.
func (r *Reader) Failed(try Try, output string, reports [][]byte) Try {
	var inReports []Failure
	var times []time.Duration
	for _, report := range reports {
		suites := suitesInJUnit(report)
		inReports = append(inReports, failuresInSuites(suites)...)
		times = append(times, timesInSuites(suites)...)
	}
	if len(inReports) > 0 {
		try.Failures = inReports[:min(len(inReports), mostFailures)]
		try.Tests = max(0, testsIn(reports)-len(inReports))
		try.markBrief(times)
		try.markCutShort(times)
		return try
	}
	failed, passed, plain := decodeGoTest(output)
	if len(failed) == 0 {
		lines := slices.DeleteFunc(withoutColours(plain), func(line string) bool { return strings.TrimSpace(line) == "" })
		whole := failureOfOutput(lines, r.unusual(lines))
		failed, passed = decodeVerboseGoTest(lines)
		if len(failed) == 0 {
			if name := goTestOfFailure(lines); name != "" {
				former := whole
				try.Former = &former
				whole.Heading = name
			}
			whole.Course = r.coursesUntilAbort(lines)
			try.Failures = []Failure{whole}
			return try
		}
		try.Former = &whole
	}
	try.Tests = passed
	var parents []Failure
	for _, t := range failed {
		own := r.unusual(t.lines)
		switch {
		case !slices.ContainsFunc(failed, t.isParentOf):
			try.Failures = append(try.Failures, r.failureOf(t, own))
		case !slices.ContainsFunc(own, placed.MatchString): // it has failed only because its subtest has
			try.Tests++
		case try.Former != nil: // otherwise users' files have no entry for it
			parents = append(parents, r.failureOf(t, own))
		}
	}
	try.Failures = append(try.Failures, parents...)
	return try
}

func (r *Reader) unusual(lines []string) []string {
	isUsual := func(line string) bool {
		mark := fingerprint(line)
		return mark != "" && r.usual[mark]
	}
	return slices.DeleteFunc(slices.Clone(lines), isUsual)
}
