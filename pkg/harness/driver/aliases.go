package driver

import (
	"context"
	"log/slog"

	"whitewater/internal/driver/registry"
	"whitewater/pkg/harness/load"
)

type (
	Asker          = registry.Asker
	Etcd           = registry.Etcd
	Exec           = registry.Exec
	HTTP           = registry.HTTP
	Inspector      = registry.Inspector
	Maelstrom      = registry.Maelstrom
	NATS           = registry.NATS
	NodeState      = registry.NodeState
	RaftNode       = registry.RaftNode
	Redis          = registry.Redis
	Request        = registry.Request
	SharedRaftNode = registry.SharedRaftNode
	Spec           = registry.Spec
	TLS            = registry.TLS
)

const (
	NameGo        = registry.NameGo
	NameMaelstrom = registry.NameMaelstrom
)

func InspectorOf(s Spec) Inspector { return registry.InspectorOf(s) }

func MaelstromWorkload(name string) string { return registry.MaelstromWorkload(name) }

func New(ctx context.Context, s Spec, logger *slog.Logger) (load.Driver, error) {
	return registry.New(ctx, s, logger)
}

func NewMaelstrom(workload string) *Maelstrom { return registry.NewMaelstrom(workload) }

func Workloads() []string { return registry.Workloads() }
