package shell

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:,=+@%"

// Quote returns text that a shell reads as exactly this word. The text is one line of printable characters without two spaces in a row,
// so it survives a terminal, a page and a Markdown table.
func Quote(word string) string {
	switch {
	case word != "" && word[0] != '=' && strings.Trim(word, plain) == "": // zsh expands a leading =
		return word
	case utf8.ValidString(word) && !strings.Contains(word, "  ") && !strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsPrint(r) }):
		return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
	// $'…' would be shorter, but dash does not have it.
	var format strings.Builder
	body := strings.TrimRight(word, "\n")
	for i, b := range []byte(body) {
		if strings.IndexByte(plain, b) >= 0 && b != '%' && (i > 0 || b != '-') {
			format.WriteByte(b)
		} else {
			fmt.Fprintf(&format, `\%03o`, b)
		}
	}
	// $(…) drops newlines at the end. IFS is a space, a tab and a newline.
	return `"$(printf '` + format.String() + `')` + strings.Repeat("${IFS#??}", len(word)-len(body)) + `"`
}

// Join quotes the words and puts spaces between them.
func Join(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = Quote(word)
	}
	return strings.Join(quoted, " ")
}
