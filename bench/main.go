package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/pflag"
)

type options struct {
	raftnode, etcd     string
	harness            string   // path; "": compare raftnode and pkg/raft with their peers
	earlier            string   // path of another raftnode; "": none
	ops                []int    // numbers of operations of the harness
	chart              string   // path; "": none
	only               []string // names of systems; none: all
	rounds, longRounds int
	duration           time.Duration
	widths             []int // numbers of clients
	missed             int   // writes
	keys               []int // numbers of keys
}

func main() {
	if err := start(); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func start() error {
	if len(os.Args) > 1 && os.Args[1] == "member" {
		return runMember(os.Args[2:])
	}
	o := options{}
	pflag.StringVar(&o.raftnode, "raftnode", "bin/raftnode", "`PROGRAM` to measure")
	pflag.StringVar(&o.etcd, "etcd", "bin/etcd-current", "`PROGRAM` to compare it with")
	pflag.StringVar(&o.earlier, "earlier", "", "measure only raftnode, etcd and this earlier raftnode `PROGRAM`; the ratios are to that one")
	pflag.StringVar(&o.chart, "chart", "", "SVG `FILE` to write, with the ratios to the peers")
	pflag.StringArrayVar(&o.only, "only", nil, "measure only the system with this `NAME`, as in the tables; can be given several times")
	pflag.IntVar(&o.rounds, "rounds", 5, "`NUMBER` of times that each system runs; 0: only the long part")
	pflag.DurationVar(&o.duration, "duration", 2*time.Second, "`TIME` of each measurement")
	pflag.IntSliceVar(&o.widths, "clients", []int{1, 16, 64, 256, 1000}, "`NUMBERS` of clients that work at the same time")
	pflag.IntVar(&o.longRounds, "long-rounds", 5, "`NUMBER` of times that raftnode and etcd run the long part: a follower's return, and writes with many keys; 0: leave it out")
	pflag.IntVar(&o.missed, "missed-writes", 200_000, "in the long part, `NUMBER` of writes that a follower misses before it starts again")
	pflag.IntSliceVar(&o.keys, "keys", []int{10_000, 100_000, 1_000_000}, "in the long part, `NUMBERS` of keys with which writes are measured, the lowest first")
	pflag.StringVar(&o.harness, "harness", "", "measure only this harness `PROGRAM`, and compare it with plain HTTP clients")
	pflag.IntSliceVar(&o.ops, "ops", []int{100_000, 1_000_000}, "with --harness, `NUMBERS` of operations, one for each run")
	pflag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return run(ctx, o)
}

// comparison is a group of systems that do the same work.
type comparison struct {
	rounds  int
	measure func(ctx context.Context, s system, o options, all *results) error // measures a system once
	systems []system
	all     *results
}

func run(ctx context.Context, o options) error {
	if o.rounds < 0 || o.longRounds < 0 || o.duration <= 0 {
		return errors.New("--rounds and --long-rounds must not be negative, and --duration must be above 0")
	}
	if o.harness != "" {
		return compareHarness(ctx, o)
	}
	protocol, etcd := protocolOf(o.raftnode), etcdOf(o.etcd)
	if o.earlier != "" {
		earlier := protocolOf(o.earlier)
		earlier.name = "earlier raftnode"
		all := &results{peers: []string{earlier.name}}
		return comparison{o.rounds, measure, []system{protocol, earlier, etcd}, all}.run(ctx, o)
	}
	machine, network := &results{peers: []string{theMachine}}, &results{peers: []string{"etcd"}}
	embedded, long := &results{peers: []string{"hashicorp/raft", "dragonboat"}}, &results{peers: network.peers}
	comparisons := []comparison{
		{o.rounds, measureMachine, []system{{name: theMachine}}, machine},
		{o.rounds, measure, []system{protocol, httpOf(o.raftnode), etcd}, network},
		{o.rounds, measure, []system{libraryOf(inProcess), libraryOf("hashicorp/raft"), libraryOf("dragonboat")}, embedded},
		{o.longRounds, measureLong, []system{protocol, etcd}, long},
	}
	if err := checkNames(o.only, comparisons); err != nil {
		return err
	}
	for _, c := range comparisons {
		if err := c.run(ctx, o); err != nil {
			return err
		}
	}
	rates := rateGoals(network, embedded)
	err := errors.Join(printGoals(os.Stdout, "per second, of the peer's", rates), printGoals(os.Stdout, byProtocol, otherGoals(machine, network, long)))
	if o.chart != "" {
		err = errors.Join(err, os.WriteFile(o.chart, chart(rates), 0o644))
	}
	return err
}

// checkNames refuses a name that no system has.
func checkNames(names []string, comparisons []comparison) error {
	var known []string
	for _, c := range comparisons {
		for _, s := range c.systems {
			known = append(known, s.name)
		}
	}
	slices.Sort(known)
	for _, name := range names {
		if !slices.Contains(known, name) {
			return fmt.Errorf("--only %q: no system has this name; choose from %q", name, slices.Compact(known))
		}
	}
	return nil
}

// run prints the results of all rounds.
func (c comparison) run(ctx context.Context, o options) error {
	c.systems = slices.DeleteFunc(c.systems, func(s system) bool { return len(o.only) > 0 && !slices.Contains(o.only, s.name) })
	if c.rounds == 0 || len(c.systems) == 0 {
		return nil
	}
	for round := range c.rounds {
		for _, s := range c.systems {
			fmt.Fprintf(os.Stderr, "round %d of %d: %s\n", round+1, c.rounds, s.name)
			if err := c.measureOnce(ctx, s, o); err != nil {
				return fmt.Errorf("%s: %w", s.name, err)
			}
		}
	}
	return c.all.print(os.Stdout)
}

// tries is how often a system may fail in one round. A short stall of the machine is enough to start an election in dragonboat.
const tries = 3

// measureOnce adds the values of one round. It reports each try that fails, and drops its values.
func (c comparison) measureOnce(ctx context.Context, s system, o options) error {
	for try := 1; ; try++ {
		var round results
		err := c.measure(ctx, s, o, &round)
		if err == nil {
			c.all.merge(&round, s.name)
		}
		if err == nil || try == tries || ctx.Err() != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "%s failed and runs again: %v\n", s.name, err)
	}
}
