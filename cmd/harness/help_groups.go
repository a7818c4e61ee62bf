package main

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// A flagGroup is a heading of the help, with the names of its flags in their order.
type flagGroup struct{ title, names string }

const (
	everydayFlags = "Everyday flags"
	otherFlags    = "Other flags"
)

// flagGroupsOf returns the groups of a command; none if it has few flags. A flag belongs to the first group that names it.
func flagGroupsOf(cmd *cobra.Command) []flagGroup {
	shared := []flagGroup{
		{"Compose files", "file env-file profile without load"},
		{"The system", "arg program service longest-timeout machines disks"},
		{"Runs and results", "out seed parallel tries control shrink-for strategy keep-data step-pause"},
		{"Debugging", "hold dir publish free-ports"},
		{"CI and many hosts", "known-findings known must-fail deadline keep-runs since shard on jobs"},
		{"Databases and built-in clients", "workload promises client"},
		{"Maelstrom and MIT's lab", "maelstrom nodes durable lab"},
		{"raftnode and the proxy", "tour nodes-bin token-file"},
	}
	everyday := func(names string) []flagGroup { return append([]flagGroup{{everydayFlags, names}}, shared...) }
	switch strings.TrimPrefix(cmd.CommandPath(), cmd.Root().Name()+" ") {
	case "checklist", "hunt":
		return everyday("suite for first suite-service one-test tests faults dir")
	case "test", "validate":
		return everyday("suite suite-service one-test tests seed count")
	case "run":
		return everyday("seed count set")
	case "up":
		return everyday("publish free-ports foreground dir system nodes set")
	case "check":
		return []flagGroup{
			{everydayFlags, "model consistency-models promises json out"},
			{"Reading a history", "format order independent initial-value"},
			{"Options of a model", "anomalies linearizable total-amount max-transfer allow-negative-balances group-size"},
			{"Limits of the search", "search-time search-mib cycle-search-timeout"},
			{"Output", "directory output verbose plot-format plot-timeout max-plot-bytes"},
		}
	case "maelstrom test":
		return []flagGroup{
			{everydayFlags, "workload bin node-count time-limit rate"},
			{"Network and faults", "nemesis nemesis-interval latency latency-dist topology"},
			{"Load and checks", "concurrency availability consistency-models key-count max-txn-length max-writes-per-key"},
			{"Names of nodes", "node nodes nodes-file"},
			{"Runs and results", "seed test-count store log-stderr log-net-send log-net-recv"},
		}
	}
	return nil
}

// groupFlags splits the flags of a command into sets, each named by its heading. The last set has the flags that no group names.
func groupFlags(cmd *cobra.Command) []*pflag.FlagSet {
	var sets []*pflag.FlagSet
	grouped := map[string]bool{}
	for _, group := range flagGroupsOf(cmd) {
		set := pflag.NewFlagSet(group.title, pflag.ContinueOnError)
		set.SortFlags = false
		for name := range strings.FieldsSeq(group.names) {
			if flag := cmd.Flags().Lookup(name); flag != nil && !grouped[name] {
				set.AddFlag(flag)
				grouped[name] = true
			}
		}
		sets = append(sets, set)
	}
	title := "Flags"
	if len(sets) > 0 {
		title = otherFlags
	}
	rest := pflag.NewFlagSet(title, pflag.ContinueOnError)
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if !grouped[flag.Name] {
			rest.AddFlag(flag)
		}
	})
	return append(sets, rest)
}
