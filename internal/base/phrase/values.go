package phrase

import (
	"regexp"
	"strings"
)

var (
	wordWithDigit = regexp.MustCompile(`[\w-]*\d[\w-]*(\.\d\w*)*`)
	listOfValues  = regexp.MustCompile(`#(,? #)+`)
)

// WithoutValues returns a message in one line, with # in place of each word that has a digit, and of each list of such words.
func WithoutValues(message string) string {
	line := strings.Join(strings.Fields(strings.ToValidUTF8(message, "?")), " ")
	return listOfValues.ReplaceAllString(wordWithDigit.ReplaceAllString(line, "#"), "#")
}
