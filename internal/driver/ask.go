package driver

import (
	"context"
	"math"
	"strconv"
	"strings"

	"whitewater/internal/base/named"
)

// Asker is a driver that can pass a text in the system's own language to a node.
type Asker interface {
	// Ask sends the text to the node at a URL, and returns the fields of its answer. An answer that reports a failure is an error.
	// Several goroutines may call it at once.
	Ask(ctx context.Context, url, text string) (map[string]any, error)
	// Close ends the connections that Ask keeps.
	Close()
}

// FieldReply is the field with the whole of an answer that has no fields of its own.
const FieldReply = "reply"

// FieldsOfLines makes a field of each line that has one of the separators between a name and a value. It has its name as it is
// written, and as an identifier.
func FieldsOfLines(text, separators string) map[string]any {
	answer := map[string]any{}
	for line := range strings.Lines(text) {
		if i := strings.IndexAny(line, separators); i > 0 {
			value := NumberOrText(strings.TrimSpace(line[i+1:]))
			answer[strings.TrimSpace(line[:i])], answer[named.Identifier(line[:i])] = value, value
		}
	}
	answer[FieldReply] = text
	return answer
}

// NumberOrText returns an int or a float64 if the text is a number, and otherwise the text.
func NumberOrText(text string) any {
	digits, base := text, 10
	if rest, ok := strings.CutPrefix(text, "0x"); ok {
		digits, base = rest, 16
	}
	if n, err := strconv.ParseInt(digits, base, 0); err == nil {
		return int(n)
	}
	if f, err := strconv.ParseFloat(text, 64); err == nil && strings.Contains(text, ".") && !math.IsInf(f, 0) {
		return f
	}
	return text
}
