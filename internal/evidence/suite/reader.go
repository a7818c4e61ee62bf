package suite

import (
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
	usual map[string]bool // the fingerprints of the lines of tries that have passed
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
			r.usual[fingerprint(line)] = true
		}
	}
	for _, report := range reports {
		if n, isFit := surveyJUnit(report); isFit {
			tests += n
		}
	}
	return max(tests, inOutput)
}

// Failed returns the failures of a try that has failed, at least one. "reports" are the XML files that it has written.
func (r *Reader) Failed(output string, reports [][]byte) (all []Failure) {
	for _, report := range reports {
		all = append(all, failuresInJUnit(report)...)
	}
	tests, _, plain := decodeGoTest(output)
	if len(all) == 0 {
		for _, t := range tests {
			all = append(all, t.failure(r.unusual(t.lines)))
		}
	}
	if len(all) > 0 {
		return all[:min(len(all), mostFailures)]
	}
	lines := slices.DeleteFunc(withoutColours(plain), func(line string) bool { return strings.TrimSpace(line) == "" })
	return []Failure{failureOfOutput(lines, r.unusual(lines))}
}

func (r *Reader) unusual(lines []string) []string {
	isUsual := func(line string) bool {
		mark := fingerprint(line)
		return mark != "" && r.usual[mark]
	}
	return slices.DeleteFunc(slices.Clone(lines), isUsual)
}
