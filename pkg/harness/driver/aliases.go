package driver

import (
	"context"
	"log/slog"

	"whitewater/internal/driver/builtin"
	"whitewater/internal/driver/etcd"
	"whitewater/internal/driver/exec"
	"whitewater/internal/driver/http"
	"whitewater/internal/driver/maelstrom"
	"whitewater/internal/driver/nats"
	"whitewater/internal/driver/raftnode"
	"whitewater/internal/driver/redis"
	"whitewater/internal/driver/registry"
	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/pkg/harness/load"
)

type (
	Asker          = registry.Asker
	Etcd           = etcd.Etcd
	Exec           = exec.Exec
	HTTP           = http.HTTP
	Inspector      = registry.Inspector
	Maelstrom      = maelstrom.Maelstrom
	NATS           = nats.NATS
	NodeState      = registry.NodeState
	RaftNode       = raftnode.RaftNode
	Redis          = redis.Redis
	Request        = registry.Request
	SharedRaftNode = raftnode.SharedRaftNode
	Spec           = registry.Spec
	TLS            = registry.TLS
)

const (
	NameGo        = registry.NameGo
	NameMaelstrom = registry.NameMaelstrom
)

func InspectorOf(s Spec) Inspector { return builtin.InspectorOf(s) }

func MaelstromWorkload(name string) string { return registry.MaelstromWorkload(name) }

func New(ctx context.Context, s Spec, logger *slog.Logger) (load.Driver, error) {
	return builtin.New(ctx, s, logger)
}

func NewMaelstrom(workload string) *Maelstrom { return maelstrom.NewMaelstrom(workload) }

func Workloads() []string { return registry.Workloads() }
