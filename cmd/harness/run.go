package main

import (
	"slices"

	"github.com/spf13/cobra"

	"whitewater/internal/command/up"
	"whitewater/internal/launch"
	"whitewater/internal/report/sweep"
	"whitewater/internal/system"
)

func newRunCommand() *cobra.Command {
	c := launch.Choices{Command: "run"}
	var set []string
	cmd := &cobra.Command{
		Use:   "run [SCENARIO]…",
		Short: "Run scenarios against raftnode, by name or from files; by default the catalogue",
		Long: "Run scenarios. An argument with a slash or the ending .yaml is a file, any other is a name from the catalogue.\n" +
			"2A, 2B, 2C and 2D stand for the parts of MIT's Raft lab (since 2024: 3A to 3D).\n" +
			"Without arguments the whole catalogue runs, except for the lab's parts.\n\n" +
			"Exit codes: 0 pass, 1 fail, 2 unknown or interrupted, 3 usage, 4 an error of the harness itself.",
	}
	addRunFlags(cmd, &c)
	addCount(cmd, &c)
	cmd.Flags().StringArrayVar(&set, "set", nil, "run nodes with this flag, as in heartbeat-interval=80ms; with several values, as in 80ms,120ms, compare them")
	cmd.ValidArgsFunction = completeNames
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		chosen, err := launch.Choose(args)
		if err != nil {
			return err
		}
		if c.Settings, err = sweep.Parse(set); err != nil {
			return usage("--set %w", err)
		}
		if len(sweep.Combinations(c.Settings)) > 1 && c.Count == 1 && !cmd.Flags().Changed("parallel") {
			c.Parallel = 1 // runs at the same time would slow each other down
		}
		sys, err := launch.FindSystem(launch.OwnNode)
		if err != nil {
			return err
		}
		chosen = slices.DeleteFunc(chosen, func(s launch.Scenario) bool { return s.Optional && len(s.Missing(sys)) > 0 }) // without a word
		if err := shareProcessors(min(c.Parallel, len(chosen)*c.Count)); err != nil {
			return err
		}
		return runScenarios(cmd, c, sys, chosen)
	}).run
	return cmd
}

// runScenarios runs scenarios with a system, and reports the results.
func runScenarios(cmd *cobra.Command, c launch.Choices, sys *system.System, chosen []launch.Scenario) error {
	for name, value := range map[string]int{"parallel": c.Parallel, "tries": c.Tries} {
		if value < 1 {
			return usage("--%s %d: must be at least 1", name, value)
		}
	}
	held, hold, err := holdOptions(cmd)
	if err != nil {
		return err
	}
	if err := checkCount(c.Count, hold); err != nil {
		return err
	}
	s, err := launch.New(c, sys, chosen, cmd.OutOrStdout())
	if err != nil {
		return err
	}
	if hold {
		return exitWith(up.RunAndHold(cmd.Context(), held, s, cmd.OutOrStdout()))
	}
	return exitWith(s.Run(cmd.Context(), cmd.OutOrStdout()))
}
