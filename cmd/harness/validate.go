package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/command/validate"
	"whitewater/internal/launch"
	"whitewater/internal/plan"
)

func newValidateCommand() *cobra.Command {
	var c launch.Choices
	cmd := &cobra.Command{
		Use:   "validate SYSTEM|FILE",
		Short: "Check a system file, start the system, and say which capabilities work",
		Long: "Check a system file, start the system, and try each capability that the file describes. For what fails or is not " +
			"described, the table names the key to write. A scenario file is only checked.\n" +
			"SYSTEM is one that comes with the harness: " + strings.Join(launch.SystemNames(), ", ") + ".\n\n" +
			"Exit codes: 0 all that is described works, 1 something fails, 2 unknown or interrupted,\n" +
			"3 a mistake in the file or a missing program, 4 an error of the harness itself.",
		Args: func(cmd *cobra.Command, args []string) error {
			return cobra.ExactArgs(1-min(1, len(c.Files)))(cmd, args)
		},
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return launch.SystemNames(), cobra.ShellCompDirectiveDefault
		},
	}
	cmd.Flags().Uint64Var(&c.Seed, "seed", 0, "seed of all random choices; 0: choose one")
	cmd.Flags().StringVar(&c.Out, "out", launch.DefaultOut, "folder for results; each run creates a subfolder")
	cmd.Flags().BoolVar(&c.KeepData, "keep-data", false, "keep the nodes' data folders also if everything works")
	cmd.Flags().StringVar(&c.Bin, "nodes-bin", "", binUsage)
	addMachines(cmd, &c)
	addTests(cmd, &c.Variant)
	addLoad(cmd, &c.Variant)
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		name, _ := c.Named(args)
		if text, err := launch.ReadDescription(name); err == nil && validate.IsScenario(text) {
			if _, err := plan.Parse(name, text); err != nil {
				return usage("mistakes in a scenario file:\n%w", err)
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "%s is a scenario file without mistakes\n", name)
			return err
		}
		sys, err := c.FindSystem(name)
		if err != nil {
			return err
		}
		c.Command = "validate " + c.Spelled(name)
		s, err := launch.New(c, sys, nil, cmd.OutOrStdout())
		if err != nil {
			return err
		}
		verdict, err := validate.Run(cmd.Context(), s, cmd.OutOrStdout(), cmd.ErrOrStderr())
		if errors.Is(err, validate.ErrRefused) { // the table says so
			return &exit{code: exitUsage}
		}
		return exitWith(verdict, err)
	}).run
	return cmd
}
