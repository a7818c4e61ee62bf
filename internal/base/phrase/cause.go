package phrase

import (
	"regexp"
	"strings"
)

// BeforeHint stands between an error and the hint that a program has printed below it.
const BeforeHint = " … "

// causeBeforeHint matches such an error in the quote of one output.
var causeBeforeHint = regexp.MustCompile(`((?:exit status [#\d]+|signal: [a-z ]+|^output)(?: \([^)]*\))*: )(.*?)` + BeforeHint)

// outputsOf splits the text of an exit that quotes both outputs.
func outputsOf(exit string) []string { return strings.SplitAfter(exit, "; on standard ") }

// CauseBefore returns the error that the text of an exit has in front of a hint; "" if it has none.
func CauseBefore(hint, exit string) string {
	parts := causeBeforeHint.FindStringSubmatch(outputsOf(exit)[0])
	if parts == nil || !strings.Contains(exit, parts[0]+hint) {
		return ""
	}
	return parts[2]
}

// withoutCauses returns the text of an exit with only its hints.
func withoutCauses(exit string) (text string) {
	for _, output := range outputsOf(exit) {
		text += causeBeforeHint.ReplaceAllString(output, "$1")
	}
	return text
}
