package statement

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// mostJoined is how many statements of a text count for its name.
const mostJoined = 4

// joined returns the name of a text from those of its statements.
func joined(names []string) string {
	var first []string
	for _, name := range names {
		if len(first) < mostJoined && !slices.Contains(first, name) {
			first = append(first, name)
		}
	}
	return cmp.Or(strings.Join(first, "; "), "(empty)")
}

var keyword = regexp.MustCompile(`^[A-Za-z]{2,12}$`)

// outline returns the verb of a statement and what it acts on, with any generated words.
func outline(words []string) string {
	if len(words) == 0 {
		return ""
	} else if !keyword.MatchString(words[0]) {
		return "(query)"
	}
	switch verb := strings.ToUpper(words[0]); verb {
	case "WITH":
		return cmp.Or(outline(afterWith(words)), verb)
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

// afterWith returns the words of a query or a write from its verb on.
func afterWith(words []string) []string {
	return from(words, "SELECT", "INSERT", "UPDATE", "DELETE", "MERGE")
}

func verbOf(name string) string {
	verb, _, _ := strings.Cut(name, " ")
	return verb
}

func isWrite(name string) bool {
	return isOneOf(verbOf(name), "INSERT", "REPLACE", "UPDATE", "DELETE", "MERGE")
}

// writesInWith returns a name such as WITH UPDATE jobs for each write in the clause WITH.
func writesInWith(all tokens) (names []string) {
	const most = 3
	if !all.startsWith("WITH") {
		return nil
	}
	for i, t := range all {
		opens := all[i:].startsWith("AS", "(") || all[i:].startsWith("MATERIALIZED", "(")
		if !opens || t.depth != all[0].depth || len(names) == most {
			continue
		}
		name := outline(all[i+1:].inside().words())
		if isWrite(name) && !slices.Contains(names, with+name) {
			names = append(names, with+name)
		}
	}
	return names
}

// lockClause returns the clause by which a query, or one inside a statement, locks the rows that it finds; "" if there is none.
func lockClause(all tokens) string {
	var clause string
	switch {
	case all.has("FOR", "UPDATE"), all.has("FOR", "NO", "KEY", "UPDATE"):
		clause = " FOR UPDATE"
	case all.has("FOR", "SHARE"), all.has("FOR", "KEY", "SHARE"), all.has("LOCK", "IN", "SHARE", "MODE"):
		clause = " FOR SHARE"
	default:
		return ""
	}
	switch {
	case all.has("SKIP", "LOCKED"):
		return clause + " SKIP LOCKED"
	case all.has("NOWAIT"):
		return clause + " NOWAIT"
	}
	return clause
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

var objectName = regexp.MustCompile(`^[A-Za-z_][\w.]{0,63}$`)

func unquoted(word string) string {
	return strings.ReplaceAll(strings.ReplaceAll(word, `"`, ""), "`", "")
}

// withObject returns a keyword and the table or the like that follows it.
func withObject(words []string) string {
	if len(words) == 0 {
		return ""
	}
	for _, word := range words[1:] {
		name := unquoted(word)
		if !objectName.MatchString(name) {
			break
		} else if !isOneOf(word, "IF", "NOT", "EXISTS", "ONLY", "TABLE", "TABLES", "CONCURRENTLY", "ON", "IGNORE", "LOW_PRIORITY") {
			return strings.ToUpper(words[0]) + " " + name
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
