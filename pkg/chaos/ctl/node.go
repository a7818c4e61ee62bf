package ctl

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
)

// nodeCommands disturb the traffic of one node in both directions.
func nodeCommands() []command {
	return []command{
		{"drop", "NODE", "lose the messages to and from a node, or a share of them", 1, 1, setupDrop},
		{"delay", "NODE TIME", "delay each message to and from a node, such as by 200ms", 2, 2, setupDelay},
		{"isolate", "NODE", "separate a node from all others", 1, 1, setupIsolate},
	}
}

// neighbourhood holds the links that begin or end at a node, and the nodes at their other ends. Both are sorted.
type neighbourhood struct {
	links []chaos.Proxy
	peers []string
}

func (s *session) neighbourhood(ctx context.Context, node string) (neighbourhood, error) {
	var n neighbourhood
	all, err := s.client.Proxies(ctx)
	if err != nil {
		return n, err
	}
	var known []string
	for _, name := range slices.Sorted(maps.Keys(all)) {
		p := all[name]
		if p.Spared {
			continue
		}
		ends := slices.DeleteFunc([]string{p.Source, p.Target}, func(end string) bool { return end == "" })
		known = append(known, ends...)
		if slices.Contains(ends, node) {
			n.links = append(n.links, p)
			n.peers = append(n.peers, ends...)
		}
	}
	switch {
	case len(known) == 0:
		return n, errors.New("no link names its nodes: start the proxy with --local 3, or create links with --source and --target")
	case len(n.links) == 0:
		return n, fmt.Errorf("no link has node %q: use one of %s", node, shown(distinct(known)))
	}
	n.peers = slices.DeleteFunc(distinct(n.peers), func(peer string) bool { return peer == node })
	return n, nil
}

// distinct returns each name once, in sorted order.
func distinct(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

func setupIsolate(flags *pflag.FlagSet) action { return newPartitionFlags(flags).isolate }

// nodeFault is a message fault for the requests and the responses on all links of a node.
type nodeFault struct {
	fault.Fault
	duration time.Duration
}

func newNodeFault(flags *pflag.FlagSet, faultType string) *nodeFault {
	f := &nodeFault{Fault: fault.Fault{Type: faultType}}
	f.Probability = flags.Float64("probability", 1, "share of the messages that it affects, 0 to 1")
	flags.StringVar(&f.Method, "method", "", "only this method, such as Raft.AppendEntries")
	flags.DurationVar(&f.duration, "duration", 0, "end it after this time, such as 500ms or 1m; 0 = never")
	return f
}

func setupDrop(flags *pflag.FlagSet) action {
	f := newNodeFault(flags, fault.Drop)
	return func(ctx context.Context, s *session, args []string) error {
		return f.start(ctx, s, args[0], "Dropping")
	}
}

func setupDelay(flags *pflag.FlagSet) action {
	f := newNodeFault(flags, fault.Delay)
	jitter := flags.Duration("jitter", 0, "random variation of the delay")
	return func(ctx context.Context, s *session, args []string) error {
		delay, err := time.ParseDuration(args[1])
		if err != nil || delay <= 0 {
			return usagef("TIME %q: must be a positive time with its unit, such as 200ms", args[1])
		}
		f.DelayMS = fraction(delay)
		f.JitterMS = fraction(*jitter)
		return f.start(ctx, s, args[0], "Delaying")
	}
}

// start adds the fault in one step. It replaces what the same command has added for this node before.
func (f *nodeFault) start(ctx context.Context, s *session, node, verb string) error {
	f.DurationMS = milliseconds(f.duration)
	if err := (chaos.AddFault{Targets: chaos.AllLinks(), Fault: f.Fault}).Validate(); err != nil {
		return usageError{err.Error()}
	}
	links, err := s.messageLinks(ctx, node)
	if err != nil {
		return err
	}
	active, err := s.client.Faults(ctx)
	if err != nil {
		return err
	}
	var changes chaos.Changes
	for _, kind := range []string{match.Request, match.Response} {
		added := f.Fault
		added.Kind = kind
		added.Name = f.Type + "_" + node + "_" + kind
		if slices.Contains(faultNames(active), added.Name) {
			changes = append(changes, chaos.RemoveFault{Name: added.Name})
		}
		changes = append(changes, chaos.AddFault{Targets: chaos.OnLinks(links...), Fault: added})
	}
	if _, err := s.client.Apply(ctx, changes...); err != nil {
		return err
	}
	defer s.noteMisses(ctx)
	return s.answer(chaos.AffectedLinks{Links: links}, "%s messages to and from %s%s on %s", verb, node, settingsOf(f.Fault), shown(links))
}

// messageLinks returns the names of a node's links. It fails if one carries bytes, because a message fault would miss that traffic.
func (s *session) messageLinks(ctx context.Context, node string) ([]string, error) {
	n, err := s.neighbourhood(ctx, node)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, p := range n.links {
		if p.Protocol != chaos.ProtocolMsgpackRPC {
			return nil, fmt.Errorf("link %q of %s carries bytes, not messages: use isolate, or toxic add with -t latency or -t timeout", p.Name, node)
		}
		names = append(names, p.Name)
	}
	return names, nil
}

// roleAdvice returns the remedy for an error about a node called leader or follower, and "" for any other error. It reads the text,
// because the server has no error of its own for an unknown node.
func roleAdvice(err error, args []string) string {
	for _, role := range []string{"leader", "follower"} {
		action := "isolate"
		switch {
		case strings.Contains(err.Error(), chaos.ErrPartitionNotFound.Error()) && slices.Contains(args, role):
			action = "heal"
		case !strings.Contains(err.Error(), fmt.Sprintf("no link has node %q", role)):
			continue
		}
		return fmt.Sprintf("\nThe proxy does not know which node leads. For the cluster of harness up, use a command such as: harness node %s %s", action, role)
	}
	return ""
}
