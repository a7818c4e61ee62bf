package maelstrom

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/pflag"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver/registry"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/system"
)

// AddFlags defines the flags with which "harness test" and "harness hunt" take a program in place of a system file.
func (n *Nodes) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&n.Program, "maelstrom", "", "test this program, which reads and writes Maelstrom's messages")
	f.IntVar(&n.Count, "nodes", 3, "number of Maelstrom's nodes")
	f.BoolVar(&n.Durable, "durable", false, "Maelstrom's nodes keep their data in a file or a service, so they may be killed")
}

// WithProxy calls "use" with a system whose nodes call each other through the proxy, and with the flags that give that system again.
// It starts the nodes once before. So a broken program gives one error, not one for each node and scenario. "args" are for that trial.
func (n Nodes) WithProxy(ctx context.Context, workload string, args []string, use func(sys *system.System, flags string) error) (err error) {
	n.Workload = registry.MaelstromWorkload(workload)
	path, err := n.find("--maelstrom")
	if err != nil {
		return err
	}
	hub, err := maelstrom.NewHub()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, hub.Close()) }()
	relayFlags := []string{"--listen=${listen.peer}", "--cluster=${cluster}", "--hub=" + hub.Address()}
	if n.Count > 1 {
		relayFlags = append(relayFlags, "--peers=${peers}")
	}
	sys, err := n.system(path, hub.Address()+"/${cluster}", relayFlags...)
	if err != nil {
		return err
	}
	sys.Peer, sys.Protocol, sys.Lists["peers"] = yamlfile.Words{"peer"}, "msgpack-rpc", system.List{Of: "others", Each: "${name}=${link.peer}"}
	if err := between("nodes", float64(n.Count), 1, float64(system.MaxNodes(sys))); err != nil {
		return err
	}
	trial := maelstrom.RelayOptions{Hub: hub.Address(), Cluster: "try", Nodes: system.NodeNames(sys, n.Count), Topology: n.sendsTopology(), Program: path, Args: args}
	if err := maelstrom.Try(ctx, trial); err != nil {
		return shell.Usage("--maelstrom: %w", err)
	}
	flags := fmt.Sprintf("--maelstrom %s --workload %s --nodes %d", shell.Quote(n.Program), n.Workload, n.Count)
	if n.Durable {
		flags += " --durable"
	}
	return use(sys, flags)
}
