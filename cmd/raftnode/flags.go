package main

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/internal/base/kubeenv"
	"whitewater/internal/base/localnodes"
	"whitewater/pkg/completion"
	"whitewater/pkg/kv"
)

const (
	maxTimer      = time.Hour
	maxSessionTTL = 10 * 365 * 24 * time.Hour
	maxMaxBatch   = 4096 // a larger AppendEntries would exceed wire.Limits.MaxValues
)

// flagSet returns the flags. Each one writes into c.
func (c *config) flagSet() *pflag.FlagSet {
	f := pflag.NewFlagSet("raftnode", pflag.ContinueOnError)
	f.SortFlags = false
	toggle := func(v pflag.Value, name, usage string) { f.VarPF(v, name, "", usage).NoOptDefVal = "true" }

	f.StringVar((*string)(&c.raft.ID), "id", "", "`NAME` of this node; required")
	f.Var(number(&c.local, 1, localnodes.Max), "local", "run as one of `N` nodes on this machine: n1, n2, … with RPC ports from 7101 and HTTP ports from 8101; replaces --peers")
	toggle(boolean(&c.proxied, true), "proxied", "with --local N: reach the other nodes only through chaosproxy --local N")
	f.StringVar(&c.peerList, "peers", "", "RPC addresses at which this node first looks for the others: `n1=HOST:PORT,…`")
	toggle(boolean(&c.transport.FixedPeers, true), "fixed-peers", "reach the nodes in --peers only at these addresses, as behind a proxy, and not at those that they advertise")
	f.StringVar(&c.voterList, "bootstrap", "", "voters of a new cluster: `n1,n2,…` (default all names in --peers)")
	toggle(boolean(&c.join, true), "join", "wait to be added to an existing cluster")
	f.StringVar(&c.rpcListen, "rpc-listen", "", "`HOST:PORT` to listen on for other nodes (default this node's address in --peers)")
	f.StringVar(&c.rpcAdvertise, "rpc-advertise", "", "`HOST:PORT` at which other nodes reach this one (default --rpc-listen)")
	f.StringVar(&c.httpListen, "http-listen", "", "`HOST:PORT` to listen on for clients (default --rpc-listen with port + 1000)")
	f.StringVar(&c.httpAdvertise, "http-advertise", "", "`HOST:PORT` at which clients reach this node after a redirect (default --http-listen)")
	f.StringVar(&c.storage.Dir, "data-dir", "", "`DIRECTORY` for the log and the snapshots (default ./ID.raft)")
	f.StringVar(&c.storage.ClusterID, "cluster-id", "", "`NAME` of the cluster (default the name stored in --data-dir; for a new directory, a hash of the voters' names)")

	c.access.addFlags(f)
	f.Var(duration(&c.raft.HeartbeatInterval, time.Millisecond, maxTimer), "heartbeat-interval", "minimum `TIME` between heartbeats to a peer")
	f.Var(duration(&c.raft.ElectionTimeout, time.Millisecond, maxTimer), "election-timeout", "minimum `TIME` without a leader before an election; the maximum is twice as long")
	f.Var(duration(&c.raft.DiskTimeout, time.Millisecond, maxTimer), "disk-timeout", "`TIME` without a finished write after which a leader hands over (default 3 × --election-timeout)")
	f.Var(duration(&c.raft.RPCTimeout, time.Millisecond, maxTimer), "rpc-timeout", "maximum `TIME` of a call to a peer; large requests get more. Unless it is set, it grows to 5/6 of --election-timeout")
	f.Var(number(&c.raft.MaxBatch, 1, maxMaxBatch), "max-batch", "maximum number of `ENTRIES` in an AppendEntries request")
	f.Var(size(&c.raft.MaxBatchBytes, 1<<30), "max-batch-bytes", "maximum `SIZE` of the entries in an AppendEntries request; a larger entry is sent alone")
	f.Var(number(&c.raft.MaxInflight, 1, 1024), "max-inflight", "maximum number of AppendEntries `REQUESTS` in flight to a peer")
	f.Var(size(&c.raft.MaxInflightBytes, 1<<40), "max-inflight-bytes", "maximum `SIZE` of the entries in flight to a peer; a larger request is sent alone")
	f.Var(number(&c.raft.MaxPending, 1, 1<<20), "max-pending", "maximum number of uncommitted `WRITES`; more are rejected")
	f.Var(size(&c.raft.MaxPendingBytes, 1<<40), "max-pending-bytes", "maximum `SIZE` of the uncommitted writes; a larger write is accepted alone")
	f.Var(size(&c.kv.MaxKeyBytes, kv.MaxKeyBytes), "max-key-bytes", "maximum `SIZE` of a key")
	f.Var(size(&c.kv.MaxValueBytes, kv.MaxValueBytes), "max-value-bytes", "maximum `SIZE` of a value, and of a request's body")
	f.Var(size(&c.transport.Limits.MaxFrameBytes, 1<<31), "max-frame-bytes", "maximum `SIZE` of a message between nodes")
	f.Var(sizeOrOff(&c.raft.SnapshotBytes, 1<<40), "snapshot-bytes", "take a snapshot when the log has grown by `SIZE` or by 10 × the last snapshot's size, whichever is larger; 0: ignore the log's size")
	f.Var(numberOrOff(&c.raft.SnapshotEntries, 1<<30), "snapshot-entries", "take a snapshot after this many applied `ENTRIES` in any case; 0: no limit")
	f.Var(numberOrOff(&c.raft.SnapshotKeep, 1<<30), "snapshot-keep", "maximum number of `ENTRIES` that compaction keeps for slow followers; --log-memory-bytes limits their total size")
	f.Var(size(&c.raft.LogMemoryBytes, 1<<40), "log-memory-bytes", "maximum `SIZE` of the committed entries in memory; older ones are read from the disk when a follower needs them")
	f.Var(sizeOrOff(&c.raft.MinFreeBytes, 1<<50), "min-free-bytes", "refuse writes while the free space on the disk is less than this `SIZE` plus a snapshot; 0: do not check")
	f.Var(duration(&c.kv.SessionTTL, time.Second, maxSessionTTL), "session-ttl", "`TIME` without a write after which a session expires")

	toggle(boolean(&c.raft.DisablePreVote, false), "pre-vote", "start an election only if a majority says that this node can win it")
	toggle(boolean(&c.raft.DisableCheckQuorum, false), "check-quorum", "make a leader step down if no majority replies within the election timeout")
	f.Var(either(&c.raft.LeaseReads, "read-index", "lease"), "read-mode", "`MODE` for confirming leadership before a read: read-index (ask a majority) or lease (assume similar clock rates)")
	f.Var(level(&c.logLevel), "log-level", "minimum `LEVEL` of log messages: debug, info, warn or error")
	f.Var(either(&c.logJSON, "text", "json"), "log-format", "`FORMAT` of log messages: text or json")
	f.StringVar(&c.eventLog, "event-log", "", "append Raft's events to `FILE` as JSON lines")
	toggle(boolean(&c.printConfig, true), "print-config", "print all settings and where they come from, and exit")
	toggle(boolean(&c.version, true), "version", "print the version and exit")
	completion.Choices(f, "read-mode", "read-index", "lease")
	completion.Choices(f, "log-level", "debug", "info", "warn", "error")
	completion.Choices(f, "log-format", "text", "json")
	f.SetOutput(io.Discard)
	return f
}

// envPrefix begins the names of the environment variables that are settings.
const envPrefix = "RAFTNODE_"

func envName(flag string) string {
	return envPrefix + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// parse reads the settings from the command line and the environment. A flag takes precedence over its variable. The first result joins the
// errors of all invalid values. The second is pflag.ErrHelp, or says why the command line cannot be parsed.
func (c *config) parse(f *pflag.FlagSet, args, environ []string) (problems, err error) {
	err = f.ParseAll(args, func(flag *pflag.Flag, text string) error {
		c.sources[flag.Name] = "flag"
		if err := flag.Value.Set(text); err != nil {
			problems = errors.Join(problems, fmt.Errorf("--%s %q: %w", flag.Name, text, err))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	if f.NArg() > 0 {
		problems = errors.Join(problems, fmt.Errorf("unknown argument %q: all settings are flags, see --help", f.Arg(0)))
	}
	variables := map[string]string{}
	for _, variable := range kubeenv.WithoutServices(environ) {
		if name, text, _ := strings.Cut(variable, "="); strings.HasPrefix(name, envPrefix) {
			variables[name] = text
		}
	}
	delete(variables, urlVariable) // only client commands use it, but it may be set in the shell that starts a node
	f.VisitAll(func(flag *pflag.Flag) {
		name := envName(flag.Name)
		text, ok := variables[name]
		delete(variables, name)
		switch {
		case c.sources[flag.Name] != "":
		case ok:
			c.sources[flag.Name] = "env " + name
			if err := flag.Value.Set(text); err != nil {
				problems = errors.Join(problems, fmt.Errorf("%s=%q: %w", name, text, err))
			}
		default:
			c.sources[flag.Name] = "default"
		}
	})
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		problems = errors.Join(problems, fmt.Errorf("unknown environment variable %s: unset it, or see --help for the flags (--id is RAFTNODE_ID)", name))
	}
	return problems, nil
}

// set gives a flag a value that follows from other settings.
func (c *config) set(f *pflag.FlagSet, name, text, source string) error {
	c.sources[name] = source
	return f.Lookup(name).Value.Set(text)
}
