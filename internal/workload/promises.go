package workload

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
)

// Promises returns the promises that any workload can judge, each once, and then those about the writes of test commands.
func Promises() (names []string) {
	for _, w := range All() {
		for _, name := range w.Promises {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return append(names, check.WritePromises()...)
}

// CheckPromises returns an error if one of the names is no promise.
func CheckPromises(names []string) error {
	known := Promises()
	for _, name := range names {
		if !slices.Contains(known, name) {
			return fmt.Errorf("unknown promise %q: choose from %s", name, strings.Join(known, ", "))
		}
	}
	return nil
}

// Promising returns the workload for a system that makes these promises. It ignores those that concern other workloads.
func (w Workload) Promising(promises []string) Workload {
	own := w.Concerning(promises)
	if w.Adapt == nil || len(own) == 0 {
		return w
	}
	return w.Adapt(w, own)
}

// Concerning returns the promises that the workload can judge.
func (w Workload) Concerning(promises []string) []string {
	return slices.DeleteFunc(slices.Clone(promises), func(name string) bool { return !slices.Contains(w.Promises, name) })
}
