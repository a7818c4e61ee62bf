package shell

import (
	"strings"
	"unicode"
)

// Visible replaces each unprintable character with a space, so that a node's output cannot control the terminal.
func Visible(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, text)
}
