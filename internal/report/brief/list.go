package brief

import (
	"fmt"
	"strings"
)

// These are the lengths at which lists are cut.
const (
	MaxPrinted = 20  // failures or findings in a terminal
	MaxRows    = 200 // rows of a table on a page
)

// List is the beginning of a list, and the length of the rest.
type List[T any] struct {
	Shown []T
	More  int
}

// Cut keeps the beginning of a list.
func Cut[T any](all []T, most int) List[T] {
	n := min(len(all), most)
	return List[T]{all[:n], len(all) - n}
}

// FirstFew joins the first names, and counts the others.
func FirstFew(names []string) string {
	const most = 3
	few := Cut(names, most)
	text := strings.Join(few.Shown, "; ")
	if few.More > 0 {
		text += fmt.Sprintf("; and %d more", few.More)
	}
	return text
}
