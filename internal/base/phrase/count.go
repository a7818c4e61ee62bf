package phrase

import "fmt"

// Count returns a number with its noun, as in "1 election" and "2 elections". The plural of the noun must be regular.
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
