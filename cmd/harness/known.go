package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/launch"
	"whitewater/internal/trial/known"
)

func addKnownFindings(cmd *cobra.Command, c *launch.Choices) {
	cmd.Flags().StringVar(&c.KnownFindings, known.Flag, "", "file with the findings that you accept for now, which may be empty; any other still fails, and its entry is printed")
}
