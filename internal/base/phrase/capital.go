package phrase

import (
	"unicode"
	"unicode/utf8"
)

// Capital returns a text with a capital as its first letter.
func Capital(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + text[size:]
}
