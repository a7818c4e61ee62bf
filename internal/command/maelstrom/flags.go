package maelstrom

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"whitewater/internal/base/shell"
	"whitewater/internal/check/txn"
	"whitewater/internal/driver/registry"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// DefaultStore is the folder of the results.
const DefaultStore = "store"

// Test is the command "maelstrom test".
type Test struct {
	nodes                Nodes
	nodeList, node       []string
	nodesFile            string
	concurrency          string
	rate                 float64
	timeLimit, testCount int
	latency              int
	latencyDist          string
	nemesis              []string
	interval             float64
	availability         string
	models               []string
	keys, length, writes int
	logStderr            bool
	logSent, logReceived bool
	seed                 uint64
	store                string
	flags                *pflag.FlagSet

	// These follow from the flags.
	path      string // of the program
	clients   int
	available float64
}

// AddFlags defines Maelstrom's flags with its defaults, and two more.
func (t *Test) AddFlags(f *pflag.FlagSet) {
	t.flags = f
	f.StringVar(&t.nodes.Program, "bin", "", "the program that is a node")
	f.StringVarP(&t.nodes.Workload, "workload", "w", "lin-kv", "what the clients do: "+strings.Join(registry.Workloads(), ", "))
	f.IntVar(&t.nodes.Count, "node-count", 0, "run so many nodes, named from n0 (default: five, named from n1)")
	f.StringSliceVar(&t.nodeList, "nodes", nil, "the names of the nodes, such as n1,n2")
	f.StringArrayVarP(&t.node, "node", "n", nil, "the name of a node; can be given several times")
	f.StringVar(&t.nodesFile, "nodes-file", "", "a file with the name of a node on each line")
	f.StringVar(&t.concurrency, "concurrency", "1n", "the number of clients; 2n means two for each node")
	f.Float64Var(&t.rate, "rate", 5, "about so many requests a second, of all clients together")
	f.IntVar(&t.timeLimit, "time-limit", 60, "for how many seconds the clients make requests")
	f.IntVar(&t.testCount, "test-count", 1, "repeat the test so often, until one does not pass")
	f.IntVar(&t.latency, "latency", 0, "the mean delay of a message between nodes or services, in milliseconds")
	f.StringVar(&t.latencyDist, "latency-dist", "constant", "the distribution of that delay: "+strings.Join(distributions(), ", "))
	f.StringSliceVar(&t.nemesis, "nemesis", nil, "the faults: any of "+strings.Join(nemeses(), ", "))
	f.Float64Var(&t.interval, "nemesis-interval", 10, "about how many seconds a fault lasts, and the time between two")
	f.StringVar(&t.nodes.Topology, "topology", "grid", "the neighbours that broadcast offers: "+strings.Join(maelstrom.Topologies(), ", "))
	f.StringVar(&t.availability, "availability", "", "the share of requests that must succeed: from 0 to 1, or total")
	f.StringSliceVar(&t.models, "consistency-models", []string{string(txn.StrictSerializable)}, "what transactions are judged by")
	f.IntVar(&t.keys, "key-count", 0, "the keys in use at a time (default 10, and for lin-kv one for each 2n clients)")
	f.IntVar(&t.length, "max-txn-length", 4, "the most reads and writes in a transaction")
	f.IntVar(&t.writes, "max-writes-per-key", 16, "the writes after which transactions and kafka replace a key")
	f.BoolVar(&t.logStderr, "log-stderr", false, "print what the nodes write to standard error")
	f.BoolVar(&t.logSent, "log-net-send", false, "print each message when it is sent")
	f.BoolVar(&t.logReceived, "log-net-recv", false, "print each message when it arrives")
	f.Uint64Var(&t.seed, "seed", 0, "seed of the operations, faults and delays; 0: choose one")
	f.StringVar(&t.store, "store", DefaultStore, "folder for results")
}

// printsLive reports whether the test prints lines while it runs.
func (t *Test) printsLive() bool { return t.logStderr || t.logSent || t.logReceived }

// check checks the flags, and sets what follows from them.
func (t *Test) check() (err error) {
	if t.nodes.Program == "" {
		return shell.Usage("--bin is missing: name the program of a node, as in --bin ./echo.py")
	}
	if t.path, err = t.nodes.find("--bin"); err != nil {
		return err
	}
	for _, step := range []func() error{t.checkNames, t.checkNumbers, t.checkWords} {
		if err := step(); err != nil {
			return err
		}
	}
	t.nodes.Durable = slices.Contains(t.nemesis, nemesisKill)
	return nil
}

func (t *Test) checkNames() error {
	if t.flags.Changed("node-count") {
		return between("node-count", float64(t.nodes.Count), 1, system.MaxSwitchedNodes)
	}
	names := slices.Concat(t.nodeList, t.node)
	if t.nodesFile != "" {
		text, err := os.ReadFile(t.nodesFile)
		if err != nil {
			return shell.Usage("--nodes-file: %w", err)
		}
		names = append(names, strings.Fields(strings.TrimPrefix(string(text), "\ufeff"))...)
	}
	if len(names) == 0 {
		names = []string{"n1", "n2", "n3", "n4", "n5"}
	}
	for i := range names {
		if names[i] = strings.TrimSpace(names[i]); !system.IsNodeName(names[i]) || slices.Contains(names[:i], names[i]) {
			return shell.Usage("the node %q: write different names from n0 to n99, or give their number with --node-count", names[i])
		}
	}
	t.nodes.Names, t.nodes.Count = names, len(names)
	return nil
}

func (t *Test) checkNumbers() (err error) {
	const day, million = 86_400, 1_000_000
	number, perNode := strings.CutSuffix(t.concurrency, "n")
	if t.clients, err = strconv.Atoi(number); perNode && t.clients <= stage.MaxClients {
		t.clients *= t.nodes.Count
	}
	if err != nil || t.clients < 1 || t.clients > stage.MaxClients {
		return shell.Usage("--concurrency %s: write a number such as 10 or 2n, for 1 to %d clients in all", t.concurrency, stage.MaxClients)
	}
	if t.availability == "total" {
		t.available = 1
	} else if t.available, err = strconv.ParseFloat(t.availability, 64); t.availability != "" && (err != nil || !(t.available >= 0 && t.available <= 1)) {
		return shell.Usage("--availability %s: write total, or a number from 0 to 1", t.availability)
	}
	return cmp.Or(
		between("rate", t.rate, 0, 100_000), between("time-limit", float64(t.timeLimit), 1, day), between("test-count", float64(t.testCount), 1, million),
		between("latency", float64(t.latency), 0, 60_000), between("nemesis-interval", t.interval, 0.1, day), between("key-count", float64(t.keys), 0, 10_000),
		between("max-txn-length", float64(t.length), 1, 1000), between("max-writes-per-key", float64(t.writes), 1, math.MaxInt32),
	)
}

func between(flag string, value, least, most float64) error {
	if value >= least && value <= most {
		return nil
	}
	plain := func(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }
	return shell.Usage("--%s %s: must be from %s to %s", flag, plain(value), plain(least), plain(most))
}

func (t *Test) checkWords() error {
	oneOf := func(flag string, choices []string, words ...string) error {
		for i := range words {
			if words[i] = strings.TrimSpace(words[i]); !slices.Contains(choices, words[i]) {
				return shell.Usage("--%s %s: choose from %s", flag, words[i], strings.Join(choices, ", "))
			}
		}
		return nil
	}
	if t.nodes.Count == 1 && slices.ContainsFunc(t.nemesis, cutsLinks) {
		return shell.Usage("--nemesis %s: one node has no link to cut: raise --node-count", strings.Join(t.nemesis, ","))
	}
	return cmp.Or(
		oneOf("latency-dist", distributions(), t.latencyDist), oneOf("topology", maelstrom.Topologies(), t.nodes.Topology),
		oneOf("nemesis", nemeses(), t.nemesis...), oneOf("consistency-models", txn.Models(), t.models...),
	)
}

// again returns the arguments that repeat a test.
func (t *Test) again(args []string, seed uint64) []string {
	words := append([]string{"test"}, shell.Flags(t.flags, "seed", "test-count")...)
	if words = append(words, fmt.Sprint("--seed=", seed)); len(args) > 0 {
		words = append(append(words, "--"), args...)
	}
	return words
}

// Words returns the harness's arguments as they are meant. Through a link named maelstrom, "test" and "serve" are Maelstrom's commands. A flag
// of these may begin with a long dash, as one does on the pages of the Gossip Glomers.
func Words(program string, args []string) []string {
	if filepath.Base(program) == "maelstrom" && (len(args) == 0 || slices.Contains([]string{"test", "serve", "--help", "-h"}, args[0])) {
		args = append([]string{"maelstrom"}, args...)
	}
	if len(args) == 0 || args[0] != "maelstrom" {
		return args
	}
	args = slices.Clone(args)
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		if strings.HasPrefix(args[i], "–") || strings.HasPrefix(args[i], "—") {
			args[i] = "--" + strings.TrimLeft(args[i], "–—-")
		}
	}
	return args
}
