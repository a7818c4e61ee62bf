package suite

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/crash"
)

// Limits of what is kept of a failure.
const (
	mostLines      = 300
	mostMessages   = 3
	longestMessage = 500
)

var (
	// plainWord matches a word that is neither a value nor a row of marks, as in "..F.E".
	plainWord = regexp.MustCompile(`^[^\d]*[a-z]{2}[^\d]*$`)

	// The patterns below only choose what to quote.
	raised  = regexp.MustCompile(`^\s*(?:E {3,}|=> )?((?:[\w.$:/]*(?:Error|Exception|Failure|thrown)\b(?: \[\w+\])?:|(?i:assert|expect)\w*[ (:]).*)`)
	placed  = regexp.MustCompile(`^\s+\w+\.\w+:\d+: (.*)`)
	operand = regexp.MustCompile(`(?i)^\s*(expected|actual|received|left|right|got|want)( \w+)?\s*:|^\s*\S+ !==? \S+$|^Failed asserting `)
	heading = regexp.MustCompile(`^\s*(?:(?:--- )?(?:FAIL|ERROR)\b:? +|not ok \d+ (?:- )?|[●✕✖×] |\d+\) |_{3,} )(.*?\w.*?)(?: _{3,}| \([^()]*\))?$`)
)

// withoutColours returns the lines of a text.
func withoutColours(text string) []string {
	text = strings.ToValidUTF8(phrase.WithoutColours(text), "\uFFFD")
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' })
}

// fingerprint is equal for lines that differ only in their values; "" if a line has nothing else.
func fingerprint(line string) string {
	var words []string
	numbers := 0
	for _, w := range word.FindAllString(quoted.ReplaceAllString(line, ""), -1) {
		if plainWord.MatchString(w) {
			words = append(words, strings.TrimSuffix(w, "s")) // a count decides that
		} else if number.FindString(w) == w {
			numbers++
		}
	}
	if len(words) == 0 {
		return ""
	}
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Append(nil, words, numbers)))
}

// failureOfOutput returns the failure of a suite without a report. "unusual" has those of its lines that no pass has printed.
func failureOfOutput(lines, unusual []string) Failure {
	var prints []string
	for _, line := range slices.Backward(unusual) {
		mark := fingerprint(line)
		if mark != "" && len(prints) < mostLines && !slices.Contains(prints, mark) {
			prints = append(prints, mark)
		}
	}
	f := Failure{Lines: strings.Join(prints, " ")}
	var at int
	f.Assertion, at = telling(lines)
	if at < 0 && len(unusual) > 0 {
		f.Assertion, _ = telling(unusual)
	}
	f.Heading = headingAbove(lines[:max(0, at)])
	f.Detail = earlierError(lines[:max(0, at)])
	return f
}

// telling returns what best says why a test has failed, and the index of its line; -1 if no line stands out. Of several errors it takes
// the last, because a test may have handled the earlier ones.
func telling(lines []string) (text string, at int) {
	for i, line := range slices.Backward(lines) {
		if found := raised.FindStringSubmatch(line); found != nil && !operand.MatchString(line) {
			return withOperands(found[1], lines[i+1:]), i
		}
		if placed.MatchString(line) {
			return messagesUpTo(lines, i), i
		}
	}
	return phrase.Cut(strings.TrimSpace(crash.CauseLine(lines)), longestMessage), -1
}

// messagesUpTo returns the last messages of a test that names the place of each. Any of them may be its assertion, and the others its log.
func messagesUpTo(lines []string, last int) string {
	var messages []string
	for i := last; i >= 0 && len(messages) < mostMessages && placed.MatchString(lines[i]); i-- {
		messages = append(messages, withOperands(placed.FindStringSubmatch(lines[i])[1], lines[i+1:]))
	}
	slices.Reverse(messages)
	return strings.Join(messages, "\n")
}

// withOperands adds the values that some runners print on the next lines.
func withOperands(assertion string, next []string) string {
	const nearby = 4
	words := strings.Fields(assertion)
	for _, line := range next[:min(len(next), nearby)] {
		if operand.MatchString(line) {
			words = append(words, strings.Fields(line)...)
		}
	}
	return shortened(strings.Join(words, " "))
}

// quotedValue matches a quoted text, which may have escapes. Its group is the beginning, up to the first of those.
var quotedValue = regexp.MustCompile(`"([^"\\]{0,40})(?:[^"\\]|\\.)*"`)

// shortened first cuts the values in an assertion that is too long, because what it says of them often comes last.
func shortened(assertion string) string {
	const longestValue = 100
	if len(assertion) <= longestMessage {
		return assertion
	}
	assertion = quotedValue.ReplaceAllStringFunc(assertion, func(value string) string {
		if len(value) <= longestValue {
			return value
		}
		return quotedValue.ReplaceAllString(value, `"$1…"`)
	})
	return phrase.Cut(assertion, longestMessage)
}

// headingAbove returns the last line that seems to name a test; "" if none does.
func headingAbove(lines []string) string {
	for i, line := range slices.Backward(lines) {
		found := heading.FindStringSubmatch(line)
		if found == nil {
			continue
		}
		title := found[1]
		if rest := lines[i+1:]; len(rest) > 0 && len(rest) <= mostMessages && strings.HasSuffix(rest[len(rest)-1], ":") {
			title += " " + strings.TrimSuffix(strings.Join(rest, " "), ":") // the title goes on
		}
		return phrase.Cut(strings.Join(strings.Fields(title), " "), longestMessage)
	}
	return ""
}
