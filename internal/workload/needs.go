package workload

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Create stands for a cas on a key that does not exist. Workloads can need it, but histories record it as a cas.
const Create load.Kind = "create"

// PartialCAS is a driver whose cas may be unable to create a key.
type PartialCAS interface {
	// Creates reports whether a cas can expect that its key does not exist.
	Creates() bool
}

// Offered returns all that a driver can do: its kinds of operations, and Create.
func Offered(d interface{ Kinds() []load.Kind }) []load.Kind {
	kinds := d.Kinds()
	if partial, ok := d.(PartialCAS); !slices.Contains(kinds, load.CAS) || ok && !partial.Creates() {
		return kinds
	}
	return append(slices.Clone(kinds), Create)
}

// Suits reports whether a hunt may choose the workload by itself, for a system with these operations and promises. It must be able to
// run, and a system that keeps its promises must pass it.
func (w Workload) Suits(has []load.Kind, promises []string) bool {
	promises = slices.DeleteFunc(slices.Clone(promises), isAboutLeases) // they rule out no workload
	own := w.Concerning(promises)
	if w.Promising(promises).OnlyByName || w.Lacks(has) != "" || len(promises) > 0 && len(own) == 0 {
		return false
	}
	// Weaker promises say nothing about what a cas compares with.
	return !w.bySwap(has) || len(own) == 0 || slices.Contains(own, check.PromiseLinearizable) || slices.Contains(own, check.PromiseSequential)
}
