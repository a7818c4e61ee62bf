package main

import (
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/command/hunt"
	"whitewater/internal/launch"
)

func newHuntCommand() *cobra.Command {
	var f hunt.Command
	cmd := &cobra.Command{
		Use:   "hunt SYSTEM|--lab DIR|--maelstrom PROGRAM",
		Short: "Search for bugs of a system with random faults, and reduce each to a small scenario",
		Long: "Run a system under random faults, judge each run, and shrink each failure to a small scenario file.\n" +
			"SYSTEM is a system file, a compose file or its folder, or one that comes with the harness: " + strings.Join(launch.SystemNames(), ", ") + ".\n" +
			"With --lab, it searches the Raft of MIT's lab, with only the faults of the course's tests.\n" +
			"Ctrl-C keeps the results, and --dir continues the hunt.\n\n" +
			"Exit codes: 0 pass, 1 fail, 2 unknown or interrupted, 3 usage, 4 an error of the harness itself.",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args)+min(1, len(f.Nodes.Program))+min(1, len(f.Files))+min(1, len(f.Lab)) != 1 {
				return usage("name one system, or give --lab or --maelstrom, as in: %s hunt etcd --for 10m", shell.Program())
			}
			return nil
		},
		ValidArgsFunction: cobra.FixedCompletions(launch.SystemNames(), cobra.ShellCompDirectiveDefault),
	}
	flags := cmd.Flags()
	flags.DurationVar(&f.For, "for", 10*time.Minute, "how long to search, without the time of control runs and shrinking")
	flags.DurationVar(&f.ShrinkFor, "shrink-for", 5*time.Minute, "the time for all that follows one finding: control runs, shrinking and counting; 0: no shrinking, and no limit for the rest")
	flags.StringVar(&f.Deadline, "deadline", "", "end the whole command, with shrinking and results, after this duration or at this time (RFC 3339)")
	flags.StringSliceVar(&f.Faults, "faults", nil, "only these kinds of faults; -KIND leaves one out, and +KIND adds one: "+repertoire.Choices())
	flags.BoolVar(&f.Control, "control", true, controlUsage)
	flags.BoolVar(&f.First, "first", false, "end with the first failure")
	flags.StringArrayVar(&f.Known, "known", nil, "go on past failures whose cause or summary matches this regular expression; can be given several times")
	flags.Uint64Var(&f.Seed, "seed", 0, "seed of all random choices; 0: choose one")
	flags.StringVar(&f.Out, "out", launch.DefaultOut, "folder for results; each hunt creates a subfolder")
	flags.StringVar(&f.Dir, "dir", "", "the hunt's own folder; a hunt that is in it is continued")
	flags.IntVar(&f.Parallel, "parallel", hunt.ThisHost().Parallel(), "number of runs at the same time; the default follows the limits on processors and memory; without this flag, up to three times as many while the host is idle")
	flags.StringVar(&f.Shard, "shard", "1/1", "take share i of n of the runs; all shards need the same --seed")
	flags.StringVar(&f.On, "on", "local", "where to hunt: local or slurm")
	flags.IntVar(&f.Jobs, "jobs", 0, "number of tasks with --on slurm")
	flags.StringVar(&f.Strategy, "strategy", hunt.DefaultStrategy, "how scenarios are generated: plain, or fixed (at fixed intervals, for comparison)")
	flags.StringVar(&f.Bin, "nodes-bin", "", binUsage)
	addKnownFindings(cmd, &f.Choices)
	addMachines(cmd, &f.Choices)
	addVariant(cmd, &f.Variant)
	f.Nodes.AddFlags(flags)
	addLab(cmd, &f.Lab)
	cmd.MarkFlagsMutuallyExclusive("lab", "program")
	cmd.MarkFlagsMutuallyExclusive("lab", "nodes") // that flag is for Maelstrom
	cmd.MarkFlagsMutuallyExclusive("maelstrom", "program")
	cmd.MarkFlagsMutuallyExclusive("dir", "out")
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		f.Flags, f.Stdout = cmd.Flags(), cmd.OutOrStdout()
		verdict, err := f.Run(cmd.Context(), args)
		if errors.Is(err, hunt.ErrNotBegun) {
			return &exit{exitUnknown, err}
		}
		return exitWith(verdict, err)
	}).run
	return cmd
}
