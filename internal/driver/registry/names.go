package registry

import (
	"maps"
	"slices"

	"whitewater/internal/driver"
	"whitewater/internal/driver/maelstrom"
)

// Parts of a [Spec], and further abilities of drivers.
type (
	Request   = driver.Request
	TLS       = driver.TLS
	Asker     = driver.Asker
	Inspector = driver.Inspector
	NodeState = driver.NodeState
)

// Names of drivers.
const (
	NameGo        = "go"           // a Go test brings the driver
	NameMaelstrom = maelstrom.Name // the driver of programs that were written for Maelstrom
	nameRaftNode  = "raftnode"
)

// IsRaftNode reports whether the spec names the driver raftnode.
func (s Spec) IsRaftNode() bool { return s.Driver == nameRaftNode }

// Workloads returns the names of Maelstrom's workloads.
func Workloads() []string { return slices.Sorted(maps.Keys(maelstrom.Description().Workloads)) }

// MaelstromWorkload returns Maelstrom's name for one of the harness's workloads, and lin-kv for "". It leaves other names as they are.
func MaelstromWorkload(name string) string {
	if own, found := map[string]string{"": "lin-kv", "kv": "lin-kv", "set": "g-set", "ids": "unique-ids"}[name]; found {
		return own
	}
	return name
}
