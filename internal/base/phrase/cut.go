package phrase

import "strings"

// Cut shortens a text to at most so many runes. It ends after a word, unless that would lose half of them.
func Cut(text string, most int) string {
	runes := []rune(text)
	if len(runes) <= most {
		return text
	}
	text = string(runes[:most-1])
	if space := strings.LastIndexByte(text, ' '); space > len(text)/2 {
		text = text[:space+1]
	}
	return text + "…"
}
