package typo

import "strings"

// mostEdits is how many letters of a name may be wrong, missing or extra. Two letters in the wrong order are two edits.
const mostEdits = 2

// Guess returns a question such as "did you mean leader-kill?", or "" if no name is near the typed one.
func Guess(typed string, names []string) string {
	var nearest []string
	least := mostEdits
	for _, name := range names {
		edits := distance([]rune(strings.ToLower(typed)), []rune(name))
		if edits < least {
			least = edits
			nearest = nil
		}
		if edits == least {
			nearest = append(nearest, name)
		}
	}
	if len(nearest) == 0 {
		return ""
	}
	return "did you mean " + strings.Join(nearest, " or ") + "?"
}

// distance is Levenshtein's.
func distance(a, b []rune) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range a {
		diagonal := row[0]
		row[0] = i + 1
		for j := range b {
			replace := diagonal
			if a[i] != b[j] {
				replace++
			}
			diagonal = row[j+1]
			row[j+1] = min(replace, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
