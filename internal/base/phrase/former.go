package phrase

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
)

var (
	// formerPlural matches the counts in failures that the releases up to a388caaa wrote in the plural, also for 1.
	formerPlural = regexp.MustCompile(`(\b1|#) (attempt|(unknown )?byte|ended connection|entry|final read|further run|heartbeat|` +
		`leader|link|more committed entry|more place|(other )?operation|packet|replica|request|time|transfer)\b`)
	triggerOnOneLink = regexp.MustCompile(`(a message on) ([1#] link)\b`)
	// errorOfExit matches the error in front of a hint, in the quote of one output.
	errorOfExit = regexp.MustCompile(`((?:exit status [#\d]+|signal: [a-z ]+|^output)(?: \([^)]*\))*: ).*?` + beforeHint)
)

// Wordings returns a failure, and how earlier releases may have worded it. A user's pattern can be for any of these.
func Wordings(failure string) []string {
	all := []string{failure, WithFormerPlurals(withOnlyHints(failure))}
	if _, hint, found := strings.Cut(failure, beforeHint); found { // the failure of a command began with its hint
		all = append(all, hint)
	}
	if strings.Contains(failure, wrongResult) {
		all = append(all, asFormerWrongResult(failure))
	}
	return slices.Compact(all)
}

// withOnlyHints returns the text of an exit without the errors in front of its hints.
func withOnlyHints(exit string) (text string) {
	for output := range strings.SplitAfterSeq(exit, "; on standard ") {
		text += errorOfExit.ReplaceAllString(output, "$1")
	}
	return text
}

// WithFormerPlurals returns a failure as earlier releases worded it, with "1 links" for "1 link". Users' patterns may still say so.
// It also takes a result of [WithoutValues].
func WithFormerPlurals(failure string) string {
	failure = triggerOnOneLink.ReplaceAllString(failure, "$1 one of $2")
	return formerPlural.ReplaceAllStringFunc(failure, plural.Of)
}
