package suite

import (
	"regexp"
	"slices"
	"strconv"

	"whitewater/internal/base/phrase"
)

// The lines by which "go test -v" says whose output follows, how a test has ended, and that its program has.
var (
	goTurn   = regexp.MustCompile(`^=== (RUN|CONT|NAME|PAUSE) *(\S*)$`)
	goResult = regexp.MustCompile(`--- (PASS|FAIL): (\S+) \(([\d.]+)s\)$`)
	goAbort  = regexp.MustCompile(`^panic: |^fatal error: |^FAIL\s.*\[\w+ failed\]$`)
)

// decodeVerboseGoTest returns the failed tests in the output of "go test -v", the last first, and how many have passed.
// It returns nothing if a program has ended early, because the cause then belongs to no test.
func decodeVerboseGoTest(lines []string) (failed []goTest, passed int) {
	if slices.ContainsFunc(lines, goAbort.MatchString) {
		return nil, 0
	}
	return splitVerboseGoTest(lines)
}

// splitVerboseGoTest is decodeVerboseGoTest, also for a program that has ended early.
func splitVerboseGoTest(lines []string) (failed []goTest, passed int) {
	if !slices.ContainsFunc(lines, goTurn.MatchString) {
		return nil, 0
	}
	said := map[string][]string{}
	var speaker string
	for _, line := range lines {
		turn, result := goTurn.FindStringSubmatch(line), goResult.FindStringSubmatch(line)
		switch {
		case turn != nil:
			speaker = turn[2]
			if turn[1] == "RUN" { // another package may have had a test of that name
				delete(said, speaker)
			}
		case result == nil:
			said[speaker] = append(said[speaker], line)
		case result[1] == "PASS":
			passed++
		case len(failed) < mostFailures:
			name := result[2]
			seconds, _ := strconv.ParseFloat(result[3], 64) // 0 means unknown
			failed = append(failed, goTest{goEvent{Test: name, Elapsed: seconds}, said[name]})
		}
	}
	slices.Reverse(failed)
	return failed, passed
}

// goTestOfFailure names the test that has printed the telling line in the output of "go test -v"; "" if none has, or one that has not failed.
// The last result above that line is of another test, because a result follows the messages.
func goTestOfFailure(lines []string) string {
	_, at := telling(lines)
	failed, _ := splitVerboseGoTest(lines)
	for _, t := range failed {
		if at >= 0 && slices.Contains(t.lines, lines[at]) {
			return phrase.Cut(t.Test, longestMessage)
		}
	}
	return ""
}
