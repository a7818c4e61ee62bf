package suite

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/base/phrase"
)

// Compared is the values of an assertion whose message lacks them, as under Playwright. They are quoted, and give a failure its direction.
// Their words never tell two failures apart, because the text of a page has names and times. Known findings have only their direction.
type Compared struct {
	Expected string `json:"expected,omitempty"`
	Received string `json:"received,omitempty"`
}

// absent is the side of a diff that has no line of its own.
const absent = "(nothing)"

// The lines of an error of "expect".
var (
	matcherLine  = regexp.MustCompile(`^(Error: )?(Timed out \d+ms waiting for )?expect\(\w+\)\.`)
	labelledLine = regexp.MustCompile(`^(Expected|Received|Locator|Timeout|Error)(?: \w+)?: +(.*)`)
	diffHeading  = regexp.MustCompile(`^[-+] (Expected|Received) +[-+] \d+$`)
	statusInLog  = regexp.MustCompile(`^(?:- )?← (\d{3}\b.*)`)
	afterError   = regexp.MustCompile(`^(>? *\d+ \||at \S+.*:\d+|Retry #\d|attachment #\d|Error Context: )`)
)

// comparedIn takes the details of a failure, and returns the values of its first error.
func comparedIn(details string) Compared {
	lines := linesOfMatcher(details)
	if len(lines) == 0 {
		return Compared{}
	}
	if strings.Contains(lines[0], ").toBeOK(") {
		return lastStatusIn(lines)
	}
	if log := slices.Index(lines, "Call log:"); log >= 0 {
		lines = lines[:log]
	}
	if slices.ContainsFunc(lines, diffHeading.MatchString) {
		return Compared{Expected: sideOfDiff(lines, "-"), Received: sideOfDiff(lines, "+")}
	}
	return Compared{Expected: valueOf(lines, "Expected"), Received: cmp.Or(valueOf(lines, "Received"), valueOf(lines[1:], "Error"))}
}

// linesOfMatcher returns none unless the first error is one of "expect".
func linesOfMatcher(details string) (lines []string) {
	for _, line := range withoutColours(details) {
		line = strings.TrimSpace(line)
		if afterError.MatchString(line) {
			break
		}
		if len(lines) > 0 || matcherLine.MatchString(line) {
			lines = append(lines, line)
		}
	}
	return lines
}

func lastStatusIn(log []string) Compared {
	for _, line := range slices.Backward(log) {
		if found := statusInLog.FindStringSubmatch(line); found != nil {
			return Compared{Expected: "2xx", Received: asValue(found[1:])}
		}
	}
	return Compared{}
}

func sideOfDiff(lines []string, sign string) string {
	var own []string
	for _, line := range lines {
		if text, is := strings.CutPrefix(line, sign); is && !diffHeading.MatchString(line) {
			own = append(own, text)
		}
	}
	return cmp.Or(strings.TrimSuffix(asValue(own), ","), absent)
}

// valueOf returns the first value with a label. It ends at the next label.
func valueOf(lines []string, label string) string {
	for n, line := range lines {
		found := labelledLine.FindStringSubmatch(line)
		if found == nil || found[1] != label {
			continue
		}
		rest := lines[n+1:]
		if end := slices.IndexFunc(rest, labelledLine.MatchString); end >= 0 {
			rest = rest[:end]
		}
		return asValue(slices.Concat(found[2:], rest))
	}
	return ""
}

func asValue(lines []string) string {
	const longest = 200
	return phrase.Cut(strings.Join(strings.Fields(strings.Join(lines, " ")), " "), longest)
}

// quote returns what follows the assertion.
func (c Compared) quote() (text string) {
	if c.Expected != "" {
		text += " Expected: " + c.Expected
	}
	if c.Received != "" {
		text += " Received: " + c.Received
	}
	return text
}

// wording is the values without their identifiers.
func (c Compared) wording() Compared {
	return Compared{Failure{Assertion: c.Expected}.wording(), Failure{Assertion: c.Received}.wording()}
}

// direction is 0 unless one side is absent, or the two differ only in their numbers.
func (c Compared) direction() int {
	c = c.wording()
	switch {
	case c.Expected == absent:
		return -1
	case c.Received == absent:
		return 1
	case frameOf(c.Expected) != frameOf(c.Received):
		return 0
	}
	return slices.Compare(numbersIn(c.Expected), numbersIn(c.Received))
}

// pluralEnding matches what a count decides, as in "1 note" and "2 notes".
var pluralEnding = regexp.MustCompile(`s\b`)

func frameOf(value string) string {
	return pluralEnding.ReplaceAllString(number.ReplaceAllString(value, "#"), "")
}

func numbersIn(text string) (all []float64) {
	for _, digits := range number.FindAllString(text, -1) {
		value, _ := strconv.ParseFloat(digits, 64) // too many digits give infinity
		all = append(all, value)
	}
	return all
}
