package ctl

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/chaos"
)

func partitionCommands() []command {
	return []command{
		{"partition", "NODE… / NODE…", "separate groups of nodes, or a single node from all others", 1, -1, setupPartition},
		{"partitions", "", "list the partitions", 0, 0, noFlags(listPartitions)},
		{"heal", "[NAME]", "end a partition, a node's isolation, or --all", 0, 1, setupHeal},
		{"group set|s", "NAME NODE…", "create a group: a name for several nodes", 2, -1, noFlags(setGroup)},
		{"group remove|r|delete|d", "NAME", "remove a group", 1, 1, noFlags(removeGroup)},
		{"group list|l|li|ls", "", "list the groups", 0, 0, noFlags(listGroups)},
	}
}

// partitionFlags are the flags of every command that starts a partition.
type partitionFlags struct {
	name, oneWay string
	refuse       bool
	duration     time.Duration
}

func newPartitionFlags(flags *pflag.FlagSet) *partitionFlags {
	f := &partitionFlags{}
	flags.StringVarP(&f.name, "name", "n", "", "the partition's name; default the groups, such as n1,n2/n3")
	flags.StringVar(&f.oneWay, "one-way", "", "the first group cannot reach the second: call (blocks its requests) or packets (blocks its replies too)")
	flags.BoolVar(&f.refuse, "refuse", false, "reset connections; default: everything that is sent is lost")
	flags.DurationVar(&f.duration, "duration", 0, "heal it after this time, such as 500ms or 1m; 0 = never")
	return f
}

// start starts a partition with the shape and the nodes of p.
func (f *partitionFlags) start(ctx context.Context, s *session, p chaos.Partition) error {
	p.OneWay = f.oneWay
	if p.OneWay != "" {
		p.Direction = chaos.DirectionOneWay
	}
	if f.refuse {
		p.Mode = chaos.ModeRefuse
	}
	p.Name = cmp.Or(f.name, nameOf(p.Groups), strings.Join(p.Nodes, ","))
	p.DurationMS = milliseconds(f.duration)
	made, err := chaos.Do(ctx, s.client, p)
	if errors.Is(err, chaos.ErrPartitionExists) {
		return fmt.Errorf("partition already exists: %q is active; heal it first to change it", p.Name)
	}
	if err != nil {
		return err
	}
	defer s.noteMisses(ctx)
	return s.answer(made, "Partition '%s' cuts %s", made.Name, shown(made.Links))
}

// isolate separates the node in args from all others.
func (f *partitionFlags) isolate(ctx context.Context, s *session, args []string) error {
	n, err := s.neighbourhood(ctx, args[0])
	if err != nil {
		return err
	}
	if len(n.peers) == 0 {
		return fmt.Errorf("no link of %s names its other node: create links with --source and --target, or disable them", args[0])
	}
	return f.start(ctx, s, chaos.Partition{Groups: [][]string{args, n.peers}})
}

func setupPartition(flags *pflag.FlagSet) action {
	f := newPartitionFlags(flags)
	bridge := flags.Bool("bridge", false, "three groups, of which the second reaches both others")
	ring := flags.Bool("ring", false, "the nodes are a ring, in which each reaches its own majority; give nodes without /")
	return func(ctx context.Context, s *session, args []string) error {
		groups := groupsOf(args)
		switch {
		case *bridge && *ring:
			return usagef("--bridge and --ring: give one")
		case slices.ContainsFunc(groups, func(g []string) bool { return len(g) == 0 }):
			return usagef("%q: write a / between two groups of at least one node", strings.Join(args, " "))
		case *ring:
			return f.start(ctx, s, chaos.Partition{Shape: chaos.ShapeRing, Nodes: args})
		case *bridge:
			return f.start(ctx, s, chaos.Partition{Shape: chaos.ShapeBridge, Groups: groups})
		case len(args) == 1:
			return f.isolate(ctx, s, args)
		}
		return f.start(ctx, s, chaos.Partition{Groups: groups})
	}
}

// groupsOf returns the groups of nodes between slashes.
func groupsOf(args []string) [][]string {
	groups := [][]string{{}}
	for _, a := range args {
		if a == "/" {
			groups = append(groups, []string{})
			continue
		}
		last := len(groups) - 1
		groups[last] = append(groups[last], a)
	}
	return groups
}

func nameOf(groups [][]string) string {
	var names []string
	for _, g := range groups {
		names = append(names, strings.Join(g, ","))
	}
	return strings.Join(names, "/")
}

func listPartitions(ctx context.Context, s *session, _ []string) error {
	all, err := s.client.Partitions(ctx)
	if err != nil {
		return err
	}
	rows := [][]string{{"PARTITION", "SHAPE", "NODES", "MODE", "DIRECTION", "LINKS", "ENDS IN"}}
	for _, p := range all {
		direction := strings.TrimSpace(p.Direction + " " + p.OneWay)
		nodes := cmp.Or(nameOf(p.Groups), strings.Join(p.Nodes, ","))
		rows = append(rows, []string{p.Name, p.Shape, nodes, p.Mode, direction, strings.Join(p.Links, ","), untilRemoved(p.ExpiresMS)})
	}
	return s.list(all, rows)
}

func setupHeal(flags *pflag.FlagSet) action {
	all := flags.Bool("all", false, "every partition, in one step; reset also ends all other faults")
	return func(ctx context.Context, s *session, args []string) error {
		switch {
		case *all == (len(args) == 1):
			return usagef("give the NAME of one partition, or --all")
		case *all:
			healed, err := chaos.Do(ctx, s.client, chaos.HealAll{})
			if err != nil {
				return err
			}
			var names []string
			for _, p := range healed {
				names = append(names, p.Name)
			}
			defer s.noteRemaining(ctx)
			return s.answer(healed, "Healed %s", cmp.Or(strings.Join(names, ", "), "nothing: there is no partition"))
		}
		name, err := partitionMeant(ctx, s, args[0])
		if err != nil {
			return err
		}
		p, err := chaos.Do(ctx, s.client, chaos.Heal{Name: name})
		if err != nil {
			return err
		}
		return s.answer(p, "Healed partition '%s': %s", p.Name, shown(p.Links))
	}
}

func setGroup(ctx context.Context, s *session, args []string) error {
	g, err := chaos.Do(ctx, s.client, chaos.PutGroup{Name: args[0], Nodes: args[1:]})
	if err != nil {
		return err
	}
	return s.answer(g, "Group '%s' is %s", g.Name, strings.Join(g.Nodes, ", "))
}

func removeGroup(ctx context.Context, s *session, args []string) error {
	if _, err := chaos.Do(ctx, s.client, chaos.RemoveGroup{Name: args[0]}); err != nil {
		return err
	}
	return s.done("Removed group '%s'", args[0])
}

func listGroups(ctx context.Context, s *session, _ []string) error {
	all, err := s.client.Groups(ctx)
	if err != nil {
		return err
	}
	rows := [][]string{{"GROUP", "NODES"}}
	for _, g := range all {
		rows = append(rows, []string{g.Name, strings.Join(g.Nodes, ",")})
	}
	return s.list(all, rows)
}
