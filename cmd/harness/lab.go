package main

import (
	"errors"
	"fmt"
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
		names = []string{"2A", "2B", "2C", "2D"}
	}
	return testSystem(cmd, f, v, sys, names)
}

// notesOf returns the lab's notes about a scenario.
func (f runFlags) notesOf(s named) []string {
	var notes []string
	for _, note := range s.Notes {
		if text := f.notes[note]; text != "" {
			notes = append(notes, fmt.Sprintf("%d %s", note, text))
		}
	}
	return notes
}
