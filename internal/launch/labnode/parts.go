package labnode

import (
	"slices"
	"strings"
)

// Parts returns the parts of MIT's Raft lab.
func Parts() []string { return []string{"2A", "2B", "2C", "2D"} }

// Part returns the part that a word names, or "". It also accepts 3A to 3D, the names used since 2024.
func Part(word string) string {
	if part := strings.Replace(strings.ToUpper(word), "3", "2", 1); slices.Contains(Parts(), part) {
		return part
	}
	return ""
}
