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

// goTest is one that has failed.
type goTest struct {
	goEvent
	lines []string
}

// decodeGoTest returns the failed tests among the events in an output, how many have passed, and the output with the text of each
// event in its place.
func decodeGoTest(output string) (failed []goTest, passed int, plain string) {
	var text strings.Builder
	said := map[[2]string][]string{}
	for line := range strings.Lines(output) {
		var e goEvent
		if !strings.HasPrefix(line, "{") || json.Unmarshal([]byte(line), &e) != nil || e.Action == "" {
			text.WriteString(line)
			continue
		}
		text.WriteString(e.Output)
		key := [2]string{e.Package, e.Test}
		if !strings.HasPrefix(e.Output, "=== ") && !strings.HasPrefix(strings.TrimSpace(e.Output), "--- ") {
			said[key] = append(said[key], e.Output)
		}
		switch {
		case e.Test == "":
		case e.Action == "pass":
			passed++
		case e.Action == "fail" && len(failed) < mostFailures:
			failed = append(failed, goTest{e, withoutColours(strings.Join(said[key], ""))})
		}
	}
	return failed, passed, text.String()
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
