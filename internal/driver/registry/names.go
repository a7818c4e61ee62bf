package registry

import (
	"maps"
	"slices"

	"whitewater/internal/driver"
	"whitewater/internal/driver/etcd"
	"whitewater/internal/driver/exec"
	"whitewater/internal/driver/http"
	"whitewater/internal/driver/maelstrom"
	"whitewater/internal/driver/nats"
	"whitewater/internal/driver/raftnode"
	"whitewater/internal/driver/redis"
)

// Parts of a [Spec], and further abilities of drivers.
type (
	Request   = driver.Request
	TLS       = driver.TLS
	Asker     = driver.Asker
	Inspector = driver.Inspector
	NodeState = driver.NodeState
)

// The drivers that a program can make without a [Spec].
type (
	Etcd           = etcd.Etcd
	Exec           = exec.Exec
	HTTP           = http.HTTP
	Maelstrom      = maelstrom.Maelstrom
	NATS           = nats.NATS
	RaftNode       = raftnode.RaftNode
	Redis          = redis.Redis
	SharedRaftNode = raftnode.SharedRaftNode
)

// IsRaftNode reports whether the spec names the driver [RaftNode].
func (s Spec) IsRaftNode() bool { return s.Driver == raftnode.Name }

// NewMaelstrom returns the driver for one of Maelstrom's workloads.
func NewMaelstrom(workload string) *Maelstrom { return maelstrom.NewMaelstrom(workload) }

// Workloads returns the names of Maelstrom's workloads.
func Workloads() []string { return slices.Sorted(maps.Keys(maelstrom.Entry().Workloads)) }

// MaelstromWorkload returns Maelstrom's name for one of the harness's workloads, and lin-kv for "". It leaves other names as they are.
func MaelstromWorkload(name string) string {
	if own, found := map[string]string{"": "lin-kv", "kv": "lin-kv", "set": "g-set", "ids": "unique-ids"}[name]; found {
		return own
	}
	return name
}
