package main

import (
	"time"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/hunt"
	"whitewater/internal/launch"
)

func newChecklistCommand() *cobra.Command {
	f := hunt.Checklist()
	cmd := &cobra.Command{
		Use:   "checklist SYSTEM",
		Short: "Try each distinct fault on a system of services, and name the request behind each bug",
		Long: "Learn what the services do under your tests, try each distinct fault, and end. Each finding has a scenario of one fault.\n" +
			"SYSTEM is a compose file or its folder, or a system file with roles. Give it your tests with --suite or --tests.\n" +
			"Ctrl-C makes a last checkpoint, and --dir continues the list.\n\n" +
			"Exit codes: 0 the whole list was survived or is known, 1 fail, 2 some faults were not tried or not judged, 3 usage, 4 an error of the harness itself.",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args)+min(1, len(f.Files)) != 1 {
				return usage("name one system, as in: %s checklist compose.yaml --suite 'pytest e2e'", shell.Program())
			}
			return nil
		},
	}
	flags := cmd.Flags()
	flags.DurationVar(&f.For, "for", 24*time.Hour, "begin no new faults after this time")
	flags.BoolVar(&f.First, "first", false, "end with the first finding")
	flags.StringVar(&f.Dir, "dir", "", "folder for the results; a list that is in it is continued (default: a new one in "+launch.DefaultOut+")")
	flags.StringVar(&f.Since, "since", "", "folder of an earlier list: try its findings first, then what has changed, then the oldest ticks; "+
		"with --for, the list passes without the rest")
	flags.BoolVar(&f.KeepRuns, "keep-runs", false, "keep every run with its report, but without the nodes' data, so that the history of each mark links to its runs")
	flags.StringSliceVar(&f.Faults, "faults", nil, "only these kinds of faults; -KIND leaves one out, and +KIND adds one: "+
		"a fault as the output prints it, such as reply-lost or restart, or request for all at requests; the output names those that the list lacks")
	flags.StringVar(&f.Shard, "shard", "1/1", "take share i of n of the faults")
	flags.StringVar(&f.On, "on", "local", "where to try the faults: local or slurm")
	flags.IntVar(&f.Jobs, "jobs", 0, "number of tasks with --on slurm")
	flags.IntVar(&f.Parallel, "parallel", hunt.ThisHost().Parallel(), "number of systems at the same time; without this flag, up to three times as many while the host is idle")
	addKnownFindings(cmd, &f.Choices)
	addServices(cmd, &f.Variant)
	f.Out = launch.DefaultOut
	f.Machines = launch.MachinesAuto
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		f.Flags, f.Stdout = cmd.Flags(), cmd.OutOrStdout()
		return exitWith(f.Run(cmd.Context(), args))
	}).run
	return cmd
}
