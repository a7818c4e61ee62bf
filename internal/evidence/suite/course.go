package suite

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
)

// This file is about Go tests that go on after a failed assertion, as t.Errorf and testify's assert let them.

// longestCourse limits the failed assertions that are kept of a test.
const longestCourse = 12

// goMessage matches the first line of what a Go test reports, or of its panic. Its groups are the place and the text.
var goMessage = regexp.MustCompile(`^(\s+[\w.-]+\.go:\d+|panic):\s*(.*)`)

// courseOf returns [Failure.Course] for the lines of a test. It leaves out what the test also logs when it passes.
func (r *Reader) courseOf(lines, unusual []string) string {
	isUnusual := map[string]bool{}
	for _, line := range unusual {
		isUnusual[line] = true
	}
	isNews := func(line string) bool { return isUnusual[line] && fingerprint(line) != "" } // further lines of mere values always look unusual
	var words []string
	for _, message := range goMessages(lines) {
		mark := markOfValues(message[0])
		isLogOfValues := mark != "" && r.usual[mark]
		isFailure := (isUnusual[message[0]] && !isLogOfValues) || slices.ContainsFunc(message, isNews)
		if isFailure && len(words) < longestCourse {
			words = append(words, wordFor(message))
		}
	}
	return strings.Join(words, " ")
}

// markOfValues stands in for the [fingerprint] that a message of mere values lacks; "" if a line is no message. It keeps the punctuation, because a
// helper's log and its failure have the same place.
func markOfValues(line string) string {
	found := goMessage.FindStringSubmatch(line)
	if found == nil {
		return ""
	}
	return strings.TrimSpace(found[1]) + " " + word.ReplaceAllString(quoted.ReplaceAllString(found[2], `""`), "#")
}

// goMessages returns the lines of each message of a test. Lines without indentation are its own output.
func goMessages(lines []string) (all [][]string) {
	for _, line := range lines {
		last := len(all) - 1
		isIndented := strings.TrimLeft(line, " \t") != line
		if goMessage.MatchString(line) {
			all = append(all, []string{line})
		} else if last >= 0 && isIndented {
			all[last] = append(all[last], line)
		}
	}
	return all
}

// wordFor is equal for messages from the same place that differ only in their values.
func wordFor(message []string) string {
	found := goMessage.FindStringSubmatch(message[0])
	assertion := withOperands(found[2], message[1:])
	at := slices.IndexFunc(message, func(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), "Error:") })
	if at >= 0 && found[2] == "" { // testify's
		assertion = withOperands(message[at], message[at+1:])
	}
	form := Failure{Assertion: assertion}.Form()
	return fmt.Sprintf("%s=%08x", strings.TrimSpace(found[1]), crc32.ChecksumIEEE([]byte(form)))
}

// coursesUntilAbort returns a line with the name and the course of each failed test in the output of "go test -v", although that has ended early.
func (r *Reader) coursesUntilAbort(lines []string) string {
	var courses []string
	for _, t := range decodeVerboseGoTest(lines).failed {
		courses = append(courses, phrase.Cut(t.Test, longestMessage)+" "+r.courseOf(t.lines, r.unusual(t.lines)))
	}
	return strings.Join(courses, "\n")
}

// hasGoneOnPast reports whether the try has had all failed assertions of a test, in the same order, and then further ones or a panic.
func (t Try) hasGoneOnPast(f Failure) bool {
	isWhole := f.Course != "" && len(strings.Fields(f.Course)) < longestCourse
	if f.Test == "" || !isWhole {
		return false
	}
	beginsSo := func(line string) bool { return strings.HasPrefix(line+" ", f.Test+" "+f.Course+" ") }
	return slices.ContainsFunc(t.Failures, func(known Failure) bool {
		if known.Test != "" {
			return beginsSo(known.Test + " " + known.Course)
		}
		return slices.ContainsFunc(strings.Split(known.Course, "\n"), beginsSo)
	})
}
