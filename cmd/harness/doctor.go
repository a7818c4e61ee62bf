package main

import (
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"whitewater/internal/command/doctor"
	"whitewater/internal/launch"
)

func newDoctorCommand() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Say what this host allows the harness, and how to allow more",
		Long: "Try each feature of Linux that the harness uses, and look for the programs of the systems that come with it.\n" +
			"The exit code is 0 even if something is missing: most runs need only a part of this.",
		Args: cobra.NoArgs,
	}
	cmd.Flags().StringVar(&out, "out", launch.DefaultOut, "folder for results, whose disk is measured")
	cmd.RunE = command(func(cmd *cobra.Command, _ []string) error {
		self, err := os.Executable()
		if err != nil {
			return err
		}
		findings := doctor.Machine(out)
		for _, name := range launch.SystemNames() {
			sys, err := launch.FindSystem(name)
			if err != nil {
				return err
			}
			findings = append(findings, doctor.System(sys, filepath.Dir(self)))
		}
		return doctor.Write(cmd.OutOrStdout(), findings)
	}).run
	return cmd
}
