package runfolder

import (
	"cmp"
	"slices"
)

// SystemFileFinding names the finding that an operation of the system file has never worked.
const SystemFileFinding = "system-file"

// CausesFirst orders the names of findings that make a run unknown. Those that explain why other checks lack evidence come first, and
// all others are equal.
func CausesFirst(a, b string) int {
	causes := []string{SystemFileFinding, LinkFaults, "node-faults", "proxy-exit", "node-exit"} // the last explains most
	return cmp.Compare(slices.Index(causes, b), slices.Index(causes, a))
}
