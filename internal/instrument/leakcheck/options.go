package leakcheck

import (
	"slices"
	"strings"
)

const variable, off = "LSAN_OPTIONS=", "detect_leaks=0"

// Off returns an environment that switches the check off, and keeps its other options.
func Off(environment []string) []string {
	return append(slices.Clip(environment), variable+strings.TrimPrefix(options(environment, variable)+":"+off, ":"))
}

// options returns the last value of a variable, whose name ends with "=".
func options(environment []string, name string) string {
	for _, entry := range slices.Backward(environment) {
		if value, ok := strings.CutPrefix(entry, name); ok {
			return value
		}
	}
	return ""
}
