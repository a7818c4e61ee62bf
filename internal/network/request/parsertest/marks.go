package parsertest

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/network/request"
)

// Marked ends the recording, and returns the names of the requests with the mark of an identifier. No record may show the identifier.
func (n *Network) Marked(t *testing.T, id string) (names []string) {
	t.Helper()
	tally := request.NewTally()
	for _, r := range n.Records() {
		r = tally.Add(r)
		if slices.Contains(r.Marks, request.TokenOf([]byte(id)).Mark(tally.Summary().Key)) {
			names = append(names, r.Name)
		}
		if line, _ := json.Marshal(r); strings.Contains(string(line), id) {
			t.Errorf("a value is stored: %s", line)
		}
	}
	return names
}
