package statement

import (
	"iter"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Dialect says how strings and comments are written.
type Dialect int

// The dialects.
const (
	PostgreSQL Dialect = iota
	MySQL
)

var dollarQuote = regexp.MustCompile(`^\$(?:[A-Za-z_]\w*)?\$`)

// literal is the token of any string.
const literal = "'"

// tokens yields the names and signs of a text, without comments and without what stands in parentheses.
func (d Dialect) tokens(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for depth, token := 0, ""; text != ""; {
			if token, text = d.next(text); token != "" && depth == 0 && !yield(token) {
				return
			}
			if token == "(" {
				depth++
			} else if token == ")" {
				depth = max(0, depth-1)
			}
		}
	}
}

// next cuts off a token, which is "" for a space or a comment.
func (d Dialect) next(text string) (token, rest string) {
	switch c := text[0]; {
	case c <= ' ':
		return "", text[1:]
	case strings.HasPrefix(text, "--"), c == '#' && d == MySQL:
		return "", after(text, "\n")
	case strings.HasPrefix(text, "/*"):
		return "", d.afterComment(text[2:])
	case d == MySQL && (c == '\'' || c == '"'):
		return literal, afterEscaped(text)
	case strings.HasPrefix(text, "E'"), strings.HasPrefix(text, "e'"):
		return literal, afterEscaped(text[1:])
	case c == '\'':
		return literal, after(text[1:], "'")
	case c == '$' && d == PostgreSQL && dollarQuote.MatchString(text):
		quote := dollarQuote.FindString(text)
		return literal, after(text[len(quote):], quote)
	}
	end := max(1, len(text)-len(d.afterName(text)))
	return text[:end], text[end:]
}

// afterName cuts off a name, which may have quotes and dots.
func (d Dialect) afterName(text string) string {
	for text != "" {
		switch c := text[0]; {
		case c == '`' || c == '"' && d == PostgreSQL:
			text = after(text[1:], text[:1])
		case c == '_' || c == '.' || c == '$' || c >= utf8.RuneSelf || unicode.IsLetter(rune(c)) || unicode.IsDigit(rune(c)):
			text = text[1:]
		default:
			return text
		}
	}
	return ""
}

// afterComment cuts off the rest of a comment. Those of PostgreSQL can be nested.
func (d Dialect) afterComment(text string) string {
	for depth := 1; depth > 0 && text != ""; text = text[1:] {
		if strings.HasPrefix(text, "*/") {
			depth, text = depth-1, text[1:]
		} else if d == PostgreSQL && strings.HasPrefix(text, "/*") {
			depth, text = depth+1, text[1:]
		}
	}
	return text
}

func after(text, end string) string {
	_, rest, _ := strings.Cut(text, end)
	return rest
}

// afterEscaped cuts off a string in which a backslash escapes the next byte.
func afterEscaped(text string) string {
	for i := 1; i < len(text); i++ {
		if text[i] == '\\' || text[i] == text[0] && strings.HasPrefix(text[i+1:], text[:1]) {
			i++
		} else if text[i] == text[0] {
			return text[i+1:]
		}
	}
	return ""
}
