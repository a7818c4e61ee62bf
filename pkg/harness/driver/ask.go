package driver

import (
	"context"
	"log/slog"
	"math"
	"strconv"
	"strings"

	"whitewater/internal/named"
)

// Asker is a driver that can pass a text in the system's own language to a node.
type Asker interface {
	// Ask sends the text to the node at a URL, and returns the fields of its answer. An answer that reports a failure is an error.
	// Several goroutines may call it at once.
	Ask(ctx context.Context, url, text string) (map[string]any, error)
	// Close ends the connections that Ask keeps.
	Close()
}

// Asker returns the driver that the spec names if it is an Asker. It starts no program and opens no connection.
func (s Spec) Asker() (Asker, bool) {
	if s.Driver == nameExec { // New would start its program
		return nil, false
	}
	config, _ := s.TLS.Config() // the clients report a driver that does not work
	d, _ := build(context.Background(), s, config, slog.New(slog.DiscardHandler))
	asker, ok := d.(Asker)
	return asker, ok
}

// fieldReply is the field with the whole of an answer that has no fields of its own.
const fieldReply = "reply"

// fieldsOfLines makes a field of each line that has one of the separators between a name and a value. It has its name as it is
// written, and as an identifier.
func fieldsOfLines(text, separators string) map[string]any {
	answer := map[string]any{}
	for line := range strings.Lines(text) {
		if i := strings.IndexAny(line, separators); i > 0 {
			value := numberOrText(strings.TrimSpace(line[i+1:]))
			answer[strings.TrimSpace(line[:i])], answer[named.Identifier(line[:i])] = value, value
		}
	}
	answer[fieldReply] = text
	return answer
}

// numberOrText returns an int or a float64 if the text is a number, and otherwise the text.
func numberOrText(text string) any {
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
