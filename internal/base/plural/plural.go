package plural

import (
	"fmt"
	"strings"
)

type integer interface {
	~int | ~int32 | ~int64 | ~uint32 | ~uint64
}

// Count returns a number with its noun, as in "1 election" and "2 log entries".
func Count[N integer](n N, noun string) string { return fmt.Sprintf("%d %s", n, Noun(n, noun)) }

// Noun returns the form of a noun that follows a number. Its plural must be regular.
func Noun[N integer](n N, noun string) string { return Agree(n, noun, Of(noun)) }

// Agree chooses the words that agree with a number, such as "is" or "are".
func Agree[N integer](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Of returns the plural of a regular noun.
func Of(noun string) string {
	for _, ending := range []string{"s", "x", "ch", "sh"} {
		if strings.HasSuffix(noun, ending) {
			return noun + "es"
		}
	}
	stem, endsInY := strings.CutSuffix(noun, "y")
	followsVowel := strings.TrimRight(stem, "aeiou") != stem
	if endsInY && !followsVowel {
		return stem + "ies"
	}
	return noun + "s"
}
