package named

import (
	"maps"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// Fields returns the named values in a text: the fields of a JSON object, or else its [Lines]. Unless the text has these names itself,
// "output" is the whole text without the space around it, "lines" the list of its lines, and "json" its JSON value.
func Fields(text string) map[string]any {
	text = strings.TrimSpace(text)
	var lines []any
	for line := range strings.Lines(text) {
		lines = append(lines, strings.TrimSpace(line))
	}
	value := FirstJSON(text)
	fields := map[string]any{"output": text, "lines": lines, "json": value}
	if object, ok := value.(map[string]any); ok {
		maps.Copy(fields, object)
	} else {
		maps.Copy(fields, Lines(text, wholeOrText))
	}
	return fields
}

func wholeOrText(text string) any {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	return text
}

// lineForms are the ways to divide a line into a name and a value. Of two that give the same name, the later counts.
var lineForms = []*regexp.Regexp{
	regexp.MustCompile(`^([^:=\s]+)\s+(.*)$`),            // peers n1 n2
	regexp.MustCompile(`^([^:=]*[^:=\s])\s+(\S+)$`),      // Server role leader
	regexp.MustCompile(`^([^:=]+?)(?:\t| \s)\s*(.*)$`),   // columns
	regexp.MustCompile(`^\|?\s*([^|]+?)\s*\|(.*?)\|?$`),  // a row of a table
	regexp.MustCompile(`^([^:=]+)[:=][:=\s]*(.*)$`),      // Server role: leader
	regexp.MustCompile(`^([^:=\s]+)\s+([^:=\s][^\s]*)$`), // term 3
	regexp.MustCompile(`^([^:=\s]+)\s*[:=][:=\s]*(.*)$`), // term: 3
}

// Lines returns the values in lines such as "Server role: leader", "term=3" and "term 3". Each has its name as it is written, and as an
// [Identifier]. Of two lines with one name, the later counts. convert gives a value its type.
func Lines(text string, convert func(string) any) map[string]any {
	written, identifiers := map[string]any{}, map[string]any{}
	for _, form := range lineForms {
		for line := range strings.Lines(text) {
			m := form.FindStringSubmatch(strings.TrimSpace(line))
			if m == nil {
				continue
			}
			name, value := strings.TrimSpace(m[1]), convert(strings.TrimSpace(m[2]))
			written[name], identifiers[Identifier(name)] = value, value
		}
	}
	delete(identifiers, "output") // a line "Output: …" must not hide the whole text
	maps.Copy(identifiers, written)
	return identifiers
}

// Identifier returns a name that an expression can contain: "Node count" becomes node_count.
func Identifier(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return '_'
	}, strings.TrimSpace(name))
}
