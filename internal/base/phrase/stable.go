package phrase

import (
	"regexp"
	"strings"
)

const (
	weekday = `(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs)?|Fri|Sat(?:ur)?|Sun)(?:day)?`
	month   = `(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|Sep(?:tember)?|Oct(?:ober)?|(?:Nov|Dec)(?:ember)?)`
)

var (
	circumstance = regexp.MustCompile(strings.Join([]string{
		`\b(?:` + weekday + `,? +)?(?:\d+ )?` + month + ` +\d+(?:, \d{4})?`,
		`\b(?:\d{4}-\d\d-\d\dT)?\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: [AP]M)?(?:Z| ?[+-]\d\d:?\d\d)?(?: (?:UTC|GMT|[CEMPW][ESD]S?T)\b)?(?: 20\d\d\b)?`,
		`\b\d{4}/\d\d/\d\d\b`,
		`\b\d+(?:\.\d+){3}(?::\d+)?`,
		`\b\d+(?:\.\d+)?µs`,
		`\B/tmp/[^\s'":]+`,
	}, "|"))
	portOrLine     = regexp.MustCompile(`([a-z\]]:|\bport[ =])\d+\b`)
	folderOfSource = regexp.MustCompile(`\B/[^\s'":]+/([\w-]+\.(?:go|py|[cm]?js|ts|rb|sh|php)(?::\d|: line |", line ))`)
	repeatedValues = regexp.MustCompile(`(['"]?#['"]?)(?:(?:, ?| )(?:b?'#'|"#"|#|\.\.\.))+`)
)

// WithoutCircumstances puts # in place of the dates, times, addresses, ports and temporary files in a message, and drops the folders of
// source files. Other numbers stay.
func WithoutCircumstances(message string) string {
	message = folderOfSource.ReplaceAllString(message, "$1")
	message = circumstance.ReplaceAllString(message, "#")
	return portOrLine.ReplaceAllString(message, "$1#")
}

// Stable returns the words of a message that are the same in each run. Users commit them as patterns, so their form must stay,
// and they have no *.
func Stable(message string) string {
	message = WithoutCircumstances(WithoutColours(message))
	message = WithoutValues(strings.ReplaceAll(message, "*", "#"))
	return repeatedValues.ReplaceAllString(message, "$1")
}
