package suite

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
)

// The plugin pytest-rerunfailures leaves no failure in JUnit XML. Its output counts the reruns, and names them with the option -rR.
var (
	rerunCount = regexp.MustCompile(`^=* ?\d+ \w+,.* \d+ rerun\b.* in [\d.]+s`)
	rerunName  = regexp.MustCompile(`^RERUN (\S+\.py(::[^\s\[]+(?:\[.*?\])?))(?: - |$)`)
)

const unknownCause = "it passed only in a rerun, and pytest does not say why"

// LacksCause reports whether the runner has not said why a test failed. Such a failure looks like any other of that test.
func (f Failure) LacksCause() bool { return f.Assertion == unknownCause }

// addReruns adds the tests that have passed only when pytest ran them again.
func (all *results) addReruns(lines []string) {
	add := func(test string) {
		all.failures = append(all.failures, Failure{Test: phrase.Cut(test, longestMessage), Assertion: unknownCause})
		all.passed = max(0, all.passed-1)
	}
	for _, line := range lines {
		found := rerunName.FindStringSubmatch(line)
		isOfTest := func(f Failure) bool { return strings.HasSuffix(f.Test, found[2]) } // JUnit XML may spell the file differently
		if found != nil && len(all.failures) < mostFailures && !slices.ContainsFunc(all.failures, isOfTest) {
			add(found[1])
		}
	}
	if len(all.failures) == 0 && slices.ContainsFunc(lines, rerunCount.MatchString) {
		add("a test")
	}
}
