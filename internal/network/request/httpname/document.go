package httpname

import (
	"cmp"
	"strings"
)

// document is the unread rest of a document of GraphQL.
type document struct{ rest string }

// operationInDocument returns an operation such as "mutation Charge": the one with the chosen name, or else the first. It returns "" if
// the text is no document, as the query of a search is.
func operationInDocument(text, chosen string) string {
	d := &document{rest: text}
	first := ""
	for {
		kind, name, field := d.definition()
		if field == "" {
			return first
		}
		if kind != "fragment" {
			operation := kind + " " + identifier(cmp.Or(name, field))
			if chosen == "" || name == chosen {
				return operation
			}
			first = cmp.Or(first, operation)
		}
		d.skipTo("{", "}")
	}
}

// definition reads a definition up to its first field. Without one, the text is no definition.
func (d *document) definition() (kind, name, field string) {
	switch kind = d.next(); kind {
	case "{":
		return "query", "", d.field()
	case "query", "mutation", "subscription", "fragment":
	default:
		return "", "", ""
	}
	token := d.next()
	if isName(token) {
		name = token
	}
	for ; token != "{"; token = d.next() {
		if token == "" {
			return "", "", ""
		}
		if token == "(" {
			d.skipTo("(", ")")
		}
	}
	return kind, name, d.field()
}

// field returns the first field of a selection without its alias, or the fragment or type that stands in its place. It reads nothing.
func (d *document) field() string {
	ahead := *d
	token := ahead.next()
	isSpread := token == "."
	for token == "." || (isSpread && (token == "on" || token == "@" || token == "{")) {
		token = ahead.next()
	}
	after := ahead.next()
	if after == ":" {
		token = ahead.next()
		after = ahead.next()
	}
	canFollow := isName(after) || (after != "" && strings.Contains("({}@.", after))
	if !isName(token) || !canFollow {
		return ""
	}
	return token
}

// skipTo reads up to the bracket that closes one which has been read.
func (d *document) skipTo(opening, closing string) {
	for depth := 1; depth > 0; {
		switch d.next() {
		case "":
			return
		case opening:
			depth++
		case closing:
			depth--
		}
	}
}

// next returns a word or one other byte, and "" at the end. Of a string it returns only the first quote.
func (d *document) next() string {
	const blank = " \t\r\n,\ufeff"
	text := strings.TrimLeft(d.rest, blank)
	for strings.HasPrefix(text, "#") {
		_, text, _ = strings.Cut(text, "\n")
		text = strings.TrimLeft(text, blank)
	}
	if strings.HasPrefix(text, `"`) {
		d.rest = afterString(text)
		return `"`
	}
	size := len(text) - len(strings.TrimLeftFunc(text, isOfWord))
	size = min(max(size, 1), len(text))
	d.rest = text[size:]
	return text[:size]
}

// afterString returns what follows the string at the beginning of a text.
func afterString(text string) string {
	quote := `"`
	if strings.HasPrefix(text, `"""`) {
		quote = `"""`
	}
	for i := len(quote); i < len(text); i++ {
		if text[i] == '\\' {
			i++
		} else if strings.HasPrefix(text[i:], quote) {
			return text[i+len(quote):]
		}
	}
	return ""
}

func isOfLetters(c rune) bool { return c == '_' || ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') }

func isOfWord(c rune) bool { return isOfLetters(c) || ('0' <= c && c <= '9') }

func isName(token string) bool { return token != "" && isOfLetters(rune(token[0])) }
