package suite

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/phrase"
)

// goEvent is a line of "go test -json".
type goEvent struct {
	Action  string
	Package string
	Test    string
	Output  string
	Elapsed float64
}

// goTest is one that has ended.
type goTest struct {
	goEvent
	lines []string
}

// goRun is what the output of "go test" says.
type goRun struct {
	failed     []goTest
	packages   []goPackage // that have failed
	passed     []string
	skipped    []string
	isReported bool // the output names each test, if there is one
}

// add takes a test that has ended.
func (run *goRun) add(t goTest) {
	const mostKept = 10 * mostFailures // some may be ignored
	switch {
	case t.Action == "pass":
		run.passed = append(run.passed, t.Test)
	case t.Action == "skip":
		run.skipped = append(run.skipped, phrase.Cut(t.Test, longestMessage))
	case len(run.failed) < mostKept:
		run.failed = append(run.failed, t)
	}
}

// decodeGoTest reads the events in an output. It also returns the output with the text of each event in its place.
func decodeGoTest(output string) (run goRun, plain string) {
	var text strings.Builder
	said := map[[2]string][]string{}
	ofPackage := map[string][]string{}
	for line := range strings.Lines(output) {
		var e goEvent
		isEvent := strings.HasPrefix(line, "{") && strings.Contains(line, `"Action"`) // package json would also take a log's "action"
		if !isEvent || json.Unmarshal([]byte(line), &e) != nil || e.Action == "" {
			text.WriteString(line)
			continue
		}
		text.WriteString(e.Output)
		ofPackage[e.Package] = append(ofPackage[e.Package], e.Output)
		key := [2]string{e.Package, e.Test}
		if !strings.HasPrefix(e.Output, "=== ") && !strings.HasPrefix(strings.TrimSpace(e.Output), "--- ") {
			said[key] = append(said[key], e.Output)
		}
		if !slices.Contains([]string{"pass", "fail", "skip"}, e.Action) {
			continue
		}
		run.isReported = true
		if e.Test != "" {
			run.add(goTest{e, withoutColours(strings.Join(said[key], ""))})
			delete(said, key)
			continue
		}
		if e.Action == "fail" {
			run.packages = append(run.packages, goPackage{e.Package, withoutColours(strings.Join(ofPackage[e.Package], ""))})
		}
		delete(ofPackage, e.Package)
	}
	return run, text.String()
}

// resultsOfGo has a failure for each test and each package that has failed by itself.
func (r *Reader) resultsOfGo(run goRun) results {
	all := results{passed: len(run.passed), names: run.passed, skipped: run.skipped, isReported: run.isReported}
	var parents []Failure
	for _, t := range run.failed {
		own := r.unusual(t.lines)
		switch {
		case !slices.ContainsFunc(run.failed, t.isParentOf):
			all.failures = append(all.failures, r.failureOf(t, own))
		case slices.ContainsFunc(own, r.isUnusualMessage):
			parents = append(parents, r.failureOf(t, own))
		default:
			all.parents++
		}
	}
	all.failures = append(all.failures, parents...)
	for _, p := range run.packages {
		if !p.failsOnlyByTests() {
			all.failures = append(all.failures, r.failureOfPackage(p))
		}
	}
	return all
}

// isUnusualMessage takes an unusual line. A log of mere values is always among those.
func (r *Reader) isUnusualMessage(line string) bool {
	mark := markOfValues(line)
	return placed.MatchString(line) && (mark == "" || !r.usual[mark])
}

func (t goTest) isParentOf(other goTest) bool {
	return other.Package == t.Package && strings.HasPrefix(other.Test, t.Test+"/")
}

// failureOf leaves out what the test also logs when it passes.
func (r *Reader) failureOf(t goTest, unusual []string) Failure {
	if len(unusual) == 0 {
		unusual = t.lines
	}
	assertion, at := telling(unusual)
	f := Failure{Test: phrase.Cut(t.Test, longestMessage), Assertion: assertion, Took: time.Duration(t.Elapsed * float64(time.Second))}
	f.Package = t.Package
	f.Course = r.courseOf(t.lines, unusual)
	if strings.HasSuffix(assertion, ":") && at >= 0 && at+1 < len(unusual) {
		f.Detail = phrase.Cut(strings.TrimSpace(unusual[at+1]), longestMessage)
	} else {
		f.Detail = earlierError(unusual[:max(0, at)])
	}
	return f
}

// earlierError takes the lines above a failure. It returns a remark if the same test has got an error there.
func earlierError(above []string) string {
	for _, line := range slices.Backward(above) {
		if goTurn.MatchString(line) || goResult.MatchString(line) {
			break
		}
		if unexpectedError.MatchString(line) {
			return "(the test had gone on after an unexpected error)"
		}
	}
	return ""
}

// unexpectedError matches the failure of testify's assert.NoError, which does not end its test.
var unexpectedError = regexp.MustCompile(`^\s+Error:\s+Received unexpected error:$`)
