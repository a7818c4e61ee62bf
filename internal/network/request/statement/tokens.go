package statement

import (
	"iter"
	"regexp"
	"slices"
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

// token is a name, a sign or a string.
type token struct {
	text   string
	source string // as it is written
	depth  int    // of the parentheses around it; a closing one is inside
}

// tokens is a statement, or a part of one.
type tokens []token

// statements yields the statements of a text, without comments. Each is valid only until the next.
func (d Dialect) statements(text string) iter.Seq[tokens] {
	return func(yield func(tokens) bool) {
		var all tokens
		for depth := 0; text != ""; {
			word, rest := d.next(text)
			ends := word == ";" && depth == 0
			if word != "" && !ends {
				all = append(all, token{text: word, source: text[:len(text)-len(rest)], depth: depth})
			}
			text = rest
			switch word {
			case "(":
				depth++
			case ")":
				depth = max(0, depth-1)
			}
			if (ends || text == "") && len(all) > 0 {
				if !yield(all) {
					return
				}
				all = all[:0]
			}
		}
	}
}

// words leaves out what stands in parentheses.
func (all tokens) words() (words []string) {
	for _, t := range all {
		if t.depth == all[0].depth {
			words = append(words, t.text)
		}
	}
	return words
}

// startsWith reports whether some keywords come first.
func (all tokens) startsWith(keywords ...string) bool {
	return len(all) >= len(keywords) && slices.EqualFunc(all[:len(keywords)], keywords, func(t token, keyword string) bool {
		return len(t.text) == len(keyword) && strings.EqualFold(t.text, keyword)
	})
}

// index returns where some keywords follow each other, at any depth; -1 if nowhere.
func (all tokens) index(keywords ...string) int {
	for i := range all {
		if all[i:].startsWith(keywords...) {
			return i
		}
	}
	return -1
}

func (all tokens) has(keywords ...string) bool { return all.index(keywords...) >= 0 }

// inside takes tokens that start with a parenthesis, and returns what it encloses.
func (all tokens) inside() tokens {
	end := 1
	for end < len(all) && all[end].depth > all[0].depth {
		end++
	}
	return all[1:end]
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
