package action

import (
	"maps"

	"whitewater/internal/base/named"
)

// Names returns what expressions can use: the fields of the answer to an ask, and status, body and json.
func (a Answer) Names() map[string]any {
	names := map[string]any{"status": a.Status, "body": a.Body, "json": a.JSON}
	maps.Copy(names, a.fields)
	return names
}

// Fields returns the named values in the output of a command: see [named.Fields].
func (a Answer) Fields() map[string]any { return named.Fields(a.Body) }
