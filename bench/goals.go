package main

import (
	"fmt"
	"io"
	"math"
	"strings"

	"whitewater/bench/tabulate"
)

// The systems and subjects that goals name.
const (
	byProtocol = "raftnode, client protocol"
	byHTTP     = "raftnode, HTTP"
	inProcess  = "pkg/raft"
	theMachine = "the machine"

	firstWrite  = "fresh start to first write, ms"
	afterKill   = "kill -9 of the leader to the next write, ms"
	afterFreeze = "freezing the leader to the next write, ms"
	theFloor    = "the floor of a write: that sync and two round trips, ms"
)

// goal is a value that the project wants to reach.
type goal struct {
	name     string
	measured float64 // NaN: this run did not measure it
	limit    float64
	atMost   bool // lower is better
}

// rateGoals returns the goals for operations per second, as ratios to the best peer.
func rateGoals(network, libraries *results) []goal {
	var goals []goal
	add := func(all *results, system string, reads bool, widths []int, limits ...float64) {
		for i, width := range widths {
			load := Load{Reads: reads, Clients: width}
			subject := fmt.Sprintf("%v: %s", load, perSecond)
			ratio := tabulate.Median(all.ratios(subject, all.of(subject, system)))
			goals = append(goals, goal{name: fmt.Sprintf("%s: %v", system, load), measured: ratio, limit: limits[i]})
		}
	}
	add(network, byProtocol, false, []int{64, 256, 1000}, 3, 7, 7)
	add(network, byProtocol, true, []int{64, 256}, 4, 4)
	add(network, byHTTP, false, []int{64, 256, 1000}, 1.6, 1.6, 1.5)
	add(network, byHTTP, true, []int{64, 256}, 1.4, 1.4)
	add(libraries, inProcess, false, []int{1, 16, 64, 256, 1000}, 1.2, 1.2, 1.2, 1.2, 1.2)
	return goals
}

// otherGoals returns the goals for times, and for many keys. They are for the client protocol.
func otherGoals(machine, network, long *results) []goal {
	manyKeys := keysRatio(1_000_000, 10_000)
	oneClient := tabulate.Median(network.of("writes, 1 client: p50, ms", byProtocol)) / tabulate.Median(machine.of(theFloor, theMachine))
	return []goal{
		{"writes, 1 client: p50, of the floor", oneClient, 2, true},
		{manyKeys, tabulate.Median(long.of(manyKeys, byProtocol)), 0.9, false},
		{firstWrite, tabulate.Median(network.of(firstWrite, byProtocol)), 150, true},
		{afterKill, tabulate.Median(network.of(afterKill, byProtocol)), 30, true},
		{"freezing the leader to the next write, of etcd's", tabulate.Median(network.ratios(afterFreeze, network.of(afterFreeze, byProtocol))), 0.8, true},
	}
}

// printGoals writes a table that says which goals are met.
func printGoals(out io.Writer, title string, goals []goal) error {
	var text strings.Builder
	fmt.Fprintf(&text, "| %s | measured | goal | |\n| --- | --- | --- | --- |\n", title)
	for _, g := range goals {
		value, bound, verdict := fmt.Sprintf("%.2f", g.measured), "at least", "met"
		if g.atMost {
			bound = "at most"
		}
		switch {
		case math.IsNaN(g.measured):
			value, verdict = "-", "not measured"
		case g.atMost && g.measured > g.limit, !g.atMost && g.measured < g.limit:
			verdict = "**missed**"
		}
		fmt.Fprintf(&text, "| %s | %s | %s %v | %s |\n", g.name, value, bound, g.limit, verdict)
	}
	_, err := fmt.Fprintln(out, text.String())
	return err
}
