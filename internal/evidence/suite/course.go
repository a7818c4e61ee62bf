package suite

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"
)

// This file is about Go tests that go on after a failed assertion, as t.Errorf and testify's assert let them.

// longestCourse limits the failed assertions that are kept of a test.
const longestCourse = 12

// goMessage matches the first line of what a Go test reports. Its groups are the place and the text, which testify leaves empty.
var goMessage = regexp.MustCompile(`^\s+([\w.-]+\.go:\d+):\s*(.*)`)

// courseOf returns [Failure.Course] for the lines of a test. It leaves out what the test also logs when it passes.
func courseOf(lines, unusual []string) string {
	isUnusual := map[string]bool{}
	for _, line := range unusual {
		isUnusual[line] = true
	}
	var words []string
	place := "" // of a message whose text is still to come
	for i, line := range lines {
		text := ""
		switch found := goMessage.FindStringSubmatch(line); {
		case found != nil:
			place = found[1]
			text = found[2]
		case strings.HasPrefix(line, "panic: "):
			place = "panic"
			text = line
		case strings.HasPrefix(strings.TrimSpace(line), "Error:"):
			text = line
		}
		if place == "" || text == "" {
			continue
		}
		if isUnusual[line] && len(words) < longestCourse {
			words = append(words, wordFor(place, withOperands(text, lines[i+1:])))
		}
		place = ""
	}
	return strings.Join(words, " ")
}

// wordFor is equal for assertions that fail at the same place, and differ only in their values.
func wordFor(place, assertion string) string {
	form := Failure{Assertion: assertion}.Form()
	return fmt.Sprintf("%s=%08x", place, crc32.ChecksumIEEE([]byte(form)))
}

// hasGoneOnPast reports whether the try has had all failed assertions of a test, in the same order, and then further ones.
func (t Try) hasGoneOnPast(f Failure) bool {
	beginsSo := func(known Failure) bool { return known.Test == f.Test && strings.HasPrefix(known.Course, f.Course+" ") }
	return f.Course != "" && slices.ContainsFunc(t.Failures, beginsSo)
}
