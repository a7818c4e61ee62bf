package statement

import (
	"regexp"
	"strings"

	"whitewater/internal/network/request"
)

var (
	identifier = regexp.MustCompile(`\w*\d\w*`)
	hex        = regexp.MustCompile(`^(?i)[a-f]*\d[\da-f]*$`)
	numbered   = regexp.MustCompile(`^([A-Za-z]{3,})\d{4,}$`) // as events2026
	// generated matches a number, a word with many digits, or one in which they alternate with letters.
	generated = regexp.MustCompile(`^\d\d+$|(\d\D*){4}|(\d\D+){2}\d`)
)

// withoutValues replaces the words of a name that a program has generated, as in events_2026_12. Those of oauth2_access stay.
func withoutValues(name string) string {
	if !strings.ContainsAny(name, "0123456789") {
		return name
	}
	return identifier.ReplaceAllStringFunc(name, generalIdentifier)
}

func generalIdentifier(name string) string {
	const shortestHash = 6
	var words []string
	afterValue := false
	for word := range strings.SplitSeq(name, "_") {
		isHex := hex.MatchString(word)
		switch {
		case afterValue && isHex: // it goes on, as a date or a UUID does
		case isHex && len(word) >= shortestHash, generated.MatchString(word) && !numbered.MatchString(word):
			words = append(words, request.Value)
			afterValue = true
		default:
			words = append(words, numbered.ReplaceAllString(word, "${1}"+request.Value))
			afterValue = numbered.MatchString(word)
		}
	}
	return strings.Join(words, "_")
}
