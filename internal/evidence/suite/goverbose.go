package suite

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/base/phrase"
)

// The lines by which "go test -v" says whose output follows, how a test has ended, and that its program has.
var (
	goTurn   = regexp.MustCompile(`^=== (RUN|CONT|NAME|PAUSE) *(\S*)$`)
	goResult = regexp.MustCompile(`--- (PASS|FAIL|SKIP): (\S+) \(([\d.]+)s\)$`)
	goAbort  = regexp.MustCompile(`^panic: |^fatal error: |^FAIL\s.*\[\w+ failed\]$`)
)

// decodeVerboseGoTest reads the output of "go test -v". The last failed test comes first.
func decodeVerboseGoTest(lines []string) (run goRun) {
	run.packages = failedGoPackages(lines)
	run.isReported = slices.ContainsFunc(lines, goTurn.MatchString) || slices.Contains(lines, "testing: warning: no tests to run")
	if !run.isReported {
		return run
	}
	said := map[string][]string{}
	var speaker string
	named := 0 // so many failed tests have their package
	for _, line := range lines {
		for end := goPackageEnd.FindStringSubmatch(line); end != nil && named < len(run.failed); named++ {
			run.failed[named].Package = end[2]
		}
		turn, result := goTurn.FindStringSubmatch(line), goResult.FindStringSubmatch(line)
		switch {
		case turn != nil:
			speaker = turn[2]
			if turn[1] == "RUN" { // another package may have had a test of that name
				delete(said, speaker)
			}
		case result == nil:
			said[speaker] = append(said[speaker], line)
		default:
			end := eventOf(result)
			run.add(goTest{end, said[end.Test]})
		}
	}
	slices.Reverse(run.failed)
	return run
}

// eventOf takes a match of goResult.
func eventOf(result []string) goEvent {
	seconds, _ := strconv.ParseFloat(result[3], 64) // 0 means unknown
	return goEvent{Action: strings.ToLower(result[1]), Test: result[2], Elapsed: seconds}
}

// goTestOfFailure names the test that has printed the telling line in the output of "go test -v"; "" if none has, or one that has not failed.
// The last result above that line is of another test, because a result follows the messages.
func goTestOfFailure(lines []string) string {
	_, at := telling(lines)
	for _, t := range decodeVerboseGoTest(lines).failed {
		if at >= 0 && slices.Contains(t.lines, lines[at]) {
			return phrase.Cut(t.Test, longestMessage)
		}
	}
	return ""
}

// sortByStart gives tests the order of their files. Parallel ones end in any order.
func sortByStart(tests, lines []string) {
	starts := map[string]int{}
	for n, line := range lines {
		if name, isStart := strings.CutPrefix(line, "=== RUN "); isStart {
			starts[strings.TrimSpace(name)] = n
		}
	}
	slices.SortStableFunc(tests, func(a, b string) int { return starts[a] - starts[b] })
}
