package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/lab"
	"whitewater/internal/command/maelstrom"
	"whitewater/internal/launch"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/system"
	"whitewater/internal/trial/known"
)

func newTestCommand() *cobra.Command {
	var c launch.Choices
	var m maelstrom.Nodes
	var labDir string
	cmd := &cobra.Command{
		Use:   "test SYSTEM|--lab DIR|--maelstrom PROGRAM [SCENARIO]…",
		Short: "Run scenarios against a compose file, a system file, a lab's Raft, or Maelstrom's nodes",
		Long: "Start the nodes of a system as real processes, run scenarios with it, and judge what its clients saw.\n" +
			"SYSTEM is a system file, a compose file or its folder, or one that comes with the harness: " + strings.Join(launch.SystemNames(), ", ") + ".\n" +
			"With --lab there is no SYSTEM: DIR is the folder of package raft in MIT's lab. Its code is not changed.\n" +
			"With --maelstrom there is no SYSTEM: each node is a process of PROGRAM, which was written for Maelstrom.\n" +
			"Without SCENARIO, the harness runs every scenario that the system supports.\n\n" +
			"Exit codes: 0 pass, 1 fail, 2 unknown or interrupted, 3 usage, 4 an error of the harness itself.",
	}
	addRunFlags(cmd, &c)
	addCount(cmd, &c)
	addMachines(cmd, &c)
	addVariant(cmd, &c.Variant)
	cmd.Flags().StringSliceVar(&c.MustFail, "must-fail", nil, "the system has a known bug: pass if one of these checks fails")
	cmd.Flags().BoolVar(&c.Control, "control", false, controlUsage)
	cmd.Flags().StringVar(&labDir, "lab", "", "folder of package raft in the code of MIT's lab, such as ~/6.5840/src/raft1")
	addHold(cmd)
	addKnownFindings(cmd, &c)
	cmd.MarkFlagsMutuallyExclusive("must-fail", known.Flag)
	m.AddFlags(cmd.Flags())
	cmd.ValidArgsFunction = completeSystem
	cmd.MarkFlagsMutuallyExclusive("lab", "maelstrom", "program")
	cmd.MarkFlagsMutuallyExclusive("lab", "maelstrom", "file")
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		if labDir != "" {
			return testLab(cmd, c, labDir, args)
		}
		if m.Program != "" {
			return testMaelstrom(cmd, c, m, args)
		}
		if len(args)+len(c.Files) == 0 {
			return usage("name a system, or give --lab or --maelstrom: %s test --help describes them", shell.Program())
		}
		name, scenarios := c.Named(args)
		if len(c.Files) > 0 && slices.Contains(scenarios, ".") {
			return usage("name either the folder, or all its compose files, each with -f")
		}
		sys, err := c.FindSystem(name)
		if err != nil {
			return err
		}
		chosen, err := launch.Choose(scenarios)
		if err != nil {
			return err
		}
		c.Command = "test " + c.Spelled(name)
		return runScenarios(cmd, c, sys, chosen)
	}).run
	return cmd
}

// testLab tests a lab's Raft. A test of the lab that cannot run keeps the whole from passing.
func testLab(cmd *cobra.Command, c launch.Choices, dir string, args []string) error {
	return lab.With(cmd.Context(), dir, args, cmd.OutOrStdout(), func(l lab.Lab) error {
		c.Command, c.Notes, c.Skipped = "test --lab "+shell.Quote(dir), labnode.Notes(), l.Skipped
		if err := runScenarios(cmd, c, l.System, l.Scenarios); err != nil || !l.Incomplete {
			return err
		}
		return &exit{code: exitUnknown}
	})
}

// testMaelstrom runs scenarios against a program that was written for Maelstrom.
func testMaelstrom(cmd *cobra.Command, c launch.Choices, nodes maelstrom.Nodes, args []string) error {
	chosen, err := launch.Choose(args)
	if err != nil {
		return err
	}
	return nodes.WithProxy(cmd.Context(), c.Workload, c.Args, func(sys *system.System, flags string) error {
		c.Command, c.Workload = "test "+flags, ""
		chosen = slices.DeleteFunc(chosen, func(s launch.Scenario) bool { return s.Optional && (len(s.Missing(sys)) > 0 || s.MovesClocks()) }) // without a word
		return runScenarios(cmd, c, sys, chosen)
	})
}
