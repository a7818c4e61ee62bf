package statement

import (
	"regexp"
	"strings"
)

// harmless matches keywords and types that a parenthesis may follow, and common functions of the servers that change no data.
var harmless = regexp.MustCompile(`^(?i)(pg_catalog\.)?(` +
	`select|exists|in|not|and|or|as|any|all|case|when|then|else|where|distinct|union|values|row|array|lateral|` +
	`cast|convert|char|varchar|numeric|decimal|timestamp|coalesce|nullif|if|ifnull|greatest|least|count|sum|min|max|avg|round|` +
	`concat|lower|upper|length|repeat|extract|date_\w+|to_\w+|jsonb?_(build|agg|array|object|each|to|populate|table)\w*|row_to_json|` +
	`unnest|generate_series|now|\w+_timestamp|timezone|current_\w+|version|database|schema|user|connection_id|last_insert_id|` +
	`found_rows|row_count|lastval|currval|set_config|pg_backend_pid|pg_is_in_recovery|pg_get_\w+|pg_sleep|sleep)$`)

// acting matches the functions of the servers that take a lock, send a message or draw a number, and those with a schema, as the
// functions of a queue have.
var acting = regexp.MustCompile(`^(?i)(\w+\.\w+|pg_(try_)?advisory_\w+|pg_notify|nextval|setval|get_lock|release_lock)$`)

// withFunction takes the outline of a SELECT. It marks the call of a function that may write, as in SELECT pg_advisory_lock() and
// SELECT FROM next_job(). In a query of a table, only the functions that `acting` matches count.
func withFunction(name string, all tokens) string {
	if source := from(afterWith(all.words()), "FROM"); source != nil {
		if len(source) > 2 && source[2] == "(" && mayWrite(source[1]) {
			return "SELECT FROM " + unquoted(source[1]) + called
		}
		return withActing(name, all)
	}
	if !all.startsWith("SELECT") {
		return withActing(name, all)
	}
	for i := 1; i+1 < len(all) && !strings.EqualFold(all[i].text, "FROM"); i++ {
		if all[i+1].text == "(" && mayWrite(all[i].text) {
			return "SELECT " + unquoted(all[i].text) + called
		}
	}
	return name
}

// withActing returns a name such as SELECT pg_notify() FROM jobs if the query has such a call at any depth.
func withActing(name string, all tokens) string {
	for i := 1; i+1 < len(all); i++ {
		if all[i+1].text != "(" {
			continue
		}
		function := unquoted(all[i].text)
		if !acting.MatchString(strings.TrimPrefix(function, "pg_catalog.")) || !mayWrite(function) {
			continue
		}
		call := "SELECT " + function + called
		if source, hasSource := strings.CutPrefix(name, "SELECT FROM"); hasSource {
			return call + " FROM" + source
		}
		return call
	}
	return name
}

func mayWrite(function string) bool {
	name := unquoted(function)
	return objectName.MatchString(name) && !harmless.MatchString(name)
}
