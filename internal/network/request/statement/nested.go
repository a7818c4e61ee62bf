package statement

import "strings"

// withNestedCondition adds the first column of a condition in parentheses. Django and Prisma put them around any that has several parts.
func withNestedCondition(name string, all tokens) string {
	hasTable := strings.HasPrefix(name, "SELECT FROM ") || strings.HasPrefix(name, "DELETE FROM ")
	if !hasTable || strings.Contains(name, " WHERE ") {
		return name
	}
	for i, t := range all {
		if t.depth != all[0].depth || !all[i:].startsWith("WHERE", "(") {
			continue
		}
		for _, first := range all[i+1:] {
			if !isOneOf(first.text, "(", "NOT", "SELECT") {
				return name + condition([]string{"WHERE", first.text})
			}
		}
	}
	return name
}

// withSubquery names a query without a table by its first subquery, as in SELECT EXISTS (SELECT 1 FROM users).
func withSubquery(name string, all tokens) string {
	if name != "SELECT" && name != "SELECT FROM" {
		return name
	}
	at := all.index("(", "SELECT")
	if at < 0 {
		return name
	}
	inner := all[at:].inside()
	innerName := outline(inner.words())
	if !strings.HasPrefix(innerName, "SELECT FROM ") {
		return name
	}
	return withFunction(withNestedCondition(innerName, inner), inner)
}
