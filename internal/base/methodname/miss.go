package methodname

import (
	"fmt"
	"slices"
	"strings"
)

// mostListed keeps the explanation short for a system with many methods.
const mostListed = 20

// Miss is a method that no message has had.
type Miss struct {
	Wanted string   `json:"wanted"`
	Seen   []string `json:"seen"`
}

// Check returns a Miss if messages were seen, and none had the wanted method. Otherwise it returns nil. The method "" matches any.
func Check(wanted string, seen []string) *Miss {
	if wanted == "" || len(seen) == 0 || slices.Contains(seen, wanted) {
		return nil
	}
	return &Miss{Wanted: wanted, Seen: seen}
}

// Correction returns a method that was seen, and is the wanted one apart from case and a missing service; "" if there is none.
func (m Miss) Correction() string {
	for _, seen := range m.Seen {
		withoutService := seen[strings.LastIndex(seen, ".")+1:]
		if strings.EqualFold(m.Wanted, seen) || strings.EqualFold(m.Wanted, withoutService) {
			return seen
		}
	}
	return ""
}

// String names the methods that were seen, and the correction if there is one.
func (m Miss) String() string {
	var listed []string
	for _, seen := range m.Seen[:min(len(m.Seen), mostListed)] {
		listed = append(listed, fmt.Sprintf("%.80q", seen))
	}
	if more := len(m.Seen) - mostListed; more > 0 {
		listed = append(listed, fmt.Sprintf("%d more", more))
	}
	text := fmt.Sprintf("no message had the method %q (seen: %s)", m.Wanted, strings.Join(listed, ", "))
	if correction := m.Correction(); correction != "" {
		text += fmt.Sprintf(": write %q", correction)
	}
	return text
}
