package request

import (
	"bytes"
	"regexp"
)

// MentionsSecret reports whether the beginning of a text has a word that often comes with a credential. The name of a field or of a column
// does not count if the text shows that its value is empty.
func MentionsSecret(text []byte) bool {
	text = text[:min(len(text), MaxScanned)]
	lower := append(make([]byte, 0, 256), text...)
	for i := range lower {
		lower[i] |= ' '
	}
	const apiKey = "api\x7fkey" // \x7f was _
	for _, word := range []string{"passw", "pwd", "secret", "token", "login", "signin", "authenticat", "credential", "identified", "apikey", apiKey} {
		for at := 0; ; at += len(word) {
			next := bytes.Index(lower[at:], []byte(word))
			if next < 0 {
				break
			}
			at += next
			if !emptyField.Match(text[at:]) && !isEmptyColumn(text, at) {
				return true
			}
		}
	}
	return false
}

var (
	// emptyField matches the rest of a name and its empty value, in JSON, in SQL or in a form.
	emptyField = regexp.MustCompile(`^[\w-]*(?:(?:["` + "`" + `]?\s*[:=]\s*(?:""|''|null|NULL)(?:$|[\s,;)}\x00]))|(?:\]|%5[Dd])?=(?:&|$))`)
	// insertHead matches an INSERT up to its first row. The group is the list of columns.
	insertHead = regexp.MustCompile(`(?i)\binsert\s[^()]*\(([^()']*)\)\s*values\s*`)
)

// isEmptyColumn reports whether a position is in the list of columns of an INSERT, and that column is empty in every row of the text.
func isEmptyColumn(text []byte, at int) bool {
	if !bytes.Contains(text[:at], []byte("INSERT")) && !bytes.Contains(text[:at], []byte("insert")) { // much faster than the search
		return false
	}
	head := insertHead.FindSubmatchIndex(text)
	if head == nil || at < head[2] || at >= head[3] {
		return false
	}
	column := bytes.Count(text[head[2]:at], []byte(","))
	isShown := false
	for rest := text[head[1]:]; bytes.HasPrefix(rest, []byte("(")); rest = bytes.TrimLeft(rest, ", \t\r\n") {
		var row [][]byte
		row, rest = cutRow(rest)
		if column >= len(row) {
			return false
		}
		if value := bytes.TrimSpace(row[column]); string(value) != "''" && !bytes.EqualFold(value, []byte("null")) {
			return false
		}
		isShown = true
	}
	return isShown
}

// cutRow takes a text that begins with a list of SQL in parentheses. It returns the values that the text has in full.
func cutRow(text []byte) (values [][]byte, rest []byte) {
	start := 1
	depth := 0
	isQuoted := false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\'':
			isQuoted = !isQuoted
		case isQuoted && c == '\\':
			i++
		case isQuoted:
		case c == '(':
			depth++
		case c == ',' && depth == 1:
			values = append(values, text[start:i])
			start = i + 1
		case c == ')' && depth == 1:
			return append(values, text[start:i]), text[i+1:]
		case c == ')':
			depth--
		}
	}
	return values, nil
}
