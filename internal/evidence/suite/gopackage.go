package suite

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/phrase"
)

var (
	// goPackageEnd matches the last line of a package. Its groups are the result and the name.
	goPackageEnd = regexp.MustCompile(`^(ok  |FAIL|\?   )\t(\S+)\s(?:[\d.]+s|\(cached\)|\[[\w ]+\])`)
	goTimeout    = regexp.MustCompile(`^panic: test timed out after (\S+)`)
)

// goPackage is one that has failed.
type goPackage struct {
	name  string // "": a test program has run without the command go
	lines []string
}

// failedGoPackages finds them in the plain output of "go test", or of a test program with -test.v.
func failedGoPackages(lines []string) (all []goPackage) {
	from := 0
	for i, line := range lines {
		end := goPackageEnd.FindStringSubmatch(line)
		if end == nil {
			continue
		}
		if end[1] == "FAIL" {
			all = append(all, goPackage{end[2], lines[from : i+1]})
		}
		from = i + 1
	}
	rest := lines[from:]
	endsBadly := slices.Contains(rest, "FAIL") || slices.ContainsFunc(rest, goAbort.MatchString)
	if endsBadly && slices.ContainsFunc(rest, goTurn.MatchString) && !slices.Contains(rest, "PASS") {
		all = append(all, goPackage{lines: rest})
	}
	return all
}

// failsOnlyByTests reports whether a test has failed, and the program has either finished all tests, or ended with that test's panic.
func (p goPackage) failsOnlyByTests() bool {
	var begun, ended, failed int
	for i, line := range p.lines {
		result := goResult.FindStringSubmatch(line)
		switch {
		case strings.HasPrefix(line, "=== RUN"):
			begun++
		case goTimeout.MatchString(line):
			return false
		case result != nil && result[1] == "FAIL":
			ended++
			failed++
			if begun > 0 && i+1 < len(p.lines) && goPanicOfTest.MatchString(p.lines[i+1]) {
				return true
			}
		case result != nil:
			ended++
		}
	}
	return failed > 0 && begun > 0 && ended >= begun
}

var goPanicOfTest = regexp.MustCompile(`^panic: .*\[recovered`)

func (r *Reader) failureOfPackage(p goPackage) Failure {
	f := Failure{Test: phrase.Cut("package "+cmp.Or(p.name, "of the suite"), longestMessage)}
	if at := slices.IndexFunc(p.lines, goAbort.MatchString); at >= 0 {
		f.Assertion = withOperands(p.lines[at], nil)
	} else {
		f.Assertion, _ = telling(slices.DeleteFunc(r.unusual(p.afterLastResult()), isGoFraming))
	}
	if limit := goTimeout.FindStringSubmatch(f.Assertion); limit != nil {
		f.Took, _ = time.ParseDuration(limit[1]) // 0 means unknown
	}
	return f
}

// afterLastResult leaves out the lines of the tests that have ended.
func (p goPackage) afterLastResult() []string {
	for i, line := range slices.Backward(p.lines) {
		if goResult.MatchString(line) {
			return p.lines[i+1:]
		}
	}
	return p.lines
}

func isGoFraming(line string) bool {
	return line == "FAIL" || line == "PASS" || goPackageEnd.MatchString(line) || goTurn.MatchString(line) || goResult.MatchString(line)
}

// addQuietTests puts the failed tests in place of their packages, for "go test" without -v. A package that has ended early stays too.
func (run *goRun) addQuietTests() {
	var kept []goPackage
	for _, p := range run.packages {
		tests := p.quietTests()
		for _, t := range tests {
			t.Package = p.name
			run.add(t)
		}
		if len(tests) == 0 || !slices.Contains(p.lines, "FAIL") {
			kept = append(kept, p)
		}
	}
	run.packages = kept
}

// quietTests returns those that have failed. Without -v, the messages of a test follow its result, and are indented further.
func (p goPackage) quietTests() (all []goTest) {
	const step = 4
	byIndent := map[int]int{} // the index of the test whose messages are indented so far
	speaker := -1
	for _, line := range p.lines {
		indent := len(line) - len(strings.TrimLeft(line, " "))
		if result := goResult.FindStringSubmatch(line); result != nil {
			byIndent[indent+step] = len(all)
			all = append(all, goTest{goEvent: eventOf(result)})
			continue
		}
		if owner, isKnown := byIndent[indent]; isKnown && placed.MatchString(line) {
			speaker = owner
		}
		if speaker >= 0 && indent > 0 {
			all[speaker].lines = append(all[speaker].lines, line)
		}
	}
	return all
}
