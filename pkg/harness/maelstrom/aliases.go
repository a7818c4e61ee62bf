package maelstrom

import (
	"context"

	"whitewater/internal/network/maelstrom"
)

type (
	Client         = maelstrom.Client
	Counts         = maelstrom.Counts
	Error          = maelstrom.Error
	Hub            = maelstrom.Hub
	Message        = maelstrom.Message
	Network        = maelstrom.Network
	NetworkOptions = maelstrom.NetworkOptions
	ProgramError   = maelstrom.ProgramError
	RelayOptions   = maelstrom.RelayOptions
	Traffic        = maelstrom.Traffic
)

const (
	AnswerTime       = maelstrom.AnswerTime
	CodeMalformed    = maelstrom.CodeMalformed
	CodeNoKey        = maelstrom.CodeNoKey
	CodeNodeNotFound = maelstrom.CodeNodeNotFound
	CodeNotSupported = maelstrom.CodeNotSupported
	CodePrecondition = maelstrom.CodePrecondition
	Ready            = maelstrom.Ready
)

var ErrNotSent = maelstrom.ErrNotSent

func Grid(nodes []string) map[string][]string { return maelstrom.Grid(nodes) }

func NewClient(ctx context.Context, hub, cluster, name string) (*Client, error) {
	return maelstrom.NewClient(ctx, hub, cluster, name)
}

func NewHub() (*Hub, error) { return maelstrom.NewHub() }

func RunRelay(ctx context.Context, o RelayOptions) error { return maelstrom.RunRelay(ctx, o) }

func Services() []string { return maelstrom.Services() }

func Topologies() []string { return maelstrom.Topologies() }

func Topology(name string, nodes []string) (map[string][]string, error) {
	return maelstrom.Topology(name, nodes)
}

func Try(ctx context.Context, o RelayOptions) (err error) { return maelstrom.Try(ctx, o) }
