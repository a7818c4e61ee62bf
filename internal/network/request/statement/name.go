package statement

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/network/request"
)

// MaxPrepared is how many prepared statements of a connection keep their names. Further ones are called Unknown.
const (
	MaxPrepared = 1024
	Unknown     = "EXECUTE"
)

// Name returns the name of a text with any number of statements.
func (d Dialect) Name(text string) string {
	const most = 4
	var names, words []string
	flush := func() {
		if name := nameOf(words); name != "" && !slices.Contains(names, name) && len(names) < most {
			names = append(names, name)
		}
		words = words[:0]
	}
	for token := range d.tokens(text) {
		if token == ";" {
			flush()
		} else {
			words = append(words, token)
		}
	}
	flush()
	return strings.Clone(cmp.Or(strings.Join(names, "; "), "(empty)")) // a part would keep the whole text in memory
}

var keyword = regexp.MustCompile(`^[A-Za-z]{2,12}$`)

func nameOf(words []string) string {
	if len(words) == 0 {
		return ""
	} else if !keyword.MatchString(words[0]) {
		return "(query)"
	}
	switch verb := strings.ToUpper(words[0]); verb {
	case "WITH":
		return cmp.Or(nameOf(from(words, "SELECT", "INSERT", "UPDATE", "DELETE", "MERGE")), verb)
	case "SELECT", "DELETE":
		if rest := from(words, "FROM"); rest != nil {
			return verb + " " + withObject(rest) + condition(rest)
		} else if len(words) > 2 && words[2] == "(" { // a function, such as one that takes a lock
			return withObject(words)
		}
		return verb
	case "INSERT", "REPLACE", "MERGE":
		return strings.TrimSpace(verb + " " + withObject(from(words, "INTO")))
	case "CREATE", "ALTER", "DROP":
		return strings.TrimSpace(verb + " " + withObject(from(words[:min(len(words), 8)], "TABLE", "INDEX", "VIEW", "SEQUENCE", "FUNCTION", "TYPE")))
	case "UPDATE", "COPY", "CALL", "LOCK", "TRUNCATE":
		return withObject(words)
	case "START":
		return "BEGIN"
	case "END":
		return "COMMIT"
	default:
		return verb
	}
}

func isOneOf(word string, keywords ...string) bool {
	return slices.ContainsFunc(keywords, func(k string) bool { return strings.EqualFold(k, word) })
}

// from returns the words from the first of some keywords on; nil if there is none.
func from(words []string, keywords ...string) []string {
	for i, word := range words {
		if isOneOf(word, keywords...) {
			return words[i:]
		}
	}
	return nil
}

var (
	objectName = regexp.MustCompile(`^[A-Za-z_][\w.]{0,63}$`)
	number     = regexp.MustCompile(`\d[\da-f_]+`)
)

// withObject returns a keyword and the table or the like that follows it.
func withObject(words []string) string {
	if len(words) == 0 {
		return ""
	}
	for _, word := range words[1:] {
		name := strings.ReplaceAll(strings.ReplaceAll(word, `"`, ""), "`", "")
		if !objectName.MatchString(name) {
			break
		} else if !isOneOf(word, "IF", "NOT", "EXISTS", "ONLY", "TABLE", "TABLES", "CONCURRENTLY", "ON", "IGNORE", "LOW_PRIORITY") {
			return strings.ToUpper(words[0]) + " " + number.ReplaceAllString(name, request.Value)
		}
	}
	return strings.ToUpper(words[0])
}

// condition returns the first column after WHERE. It tells the different questions to one table apart.
func condition(words []string) string {
	words = from(words, "WHERE")
	if len(words) > 1 && isOneOf(words[1], "NOT") {
		words = words[1:]
	}
	if len(words) < 2 {
		return ""
	}
	_, column, found := strings.Cut(withObject(words[:2]), " ")
	if !found {
		return ""
	}
	return " WHERE " + column[strings.LastIndexByte(column, '.')+1:]
}

// Session tells the commits of a connection apart by the statement before them.
type Session struct{ previous string }

// Runs takes the name of a statement that is executed, and returns that of the request.
func (s *Session) Runs(name string) string {
	before := s.previous
	if s.previous = name; name == "COMMIT" && before != "" {
		return name + " after " + before
	}
	return name
}
