package main

import (
	"errors"
	"os"

	"github.com/spf13/cobra"

	"whitewater/internal/shell"
	"whitewater/pkg/harness/labnode"
)

// testLab compiles a lab's Raft into a program and tests it as a system. If names is empty, it runs all tests of the lab.
func testLab(cmd *cobra.Command, f runFlags, v variant, lab string, names []string) (err error) {
	dir, err := os.MkdirTemp("", "harness-lab-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	sys, err := labnode.System(cmd.Context(), lab, dir)
	if err != nil {
		return usage("--lab %s: %w", lab, err)
	}
	f.command, f.notes = "test --lab "+shell.Quote(lab)+v.String(), labnode.Notes()
	if len(names) == 0 {
		names = labnode.Parts()
	}
	return testSystem(cmd, f, v, sys, names)
}
