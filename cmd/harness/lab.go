package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/shell"
	"whitewater/pkg/harness/labnode"
	"whitewater/pkg/harness/system"
)

// testLab compiles a lab's Raft into a program and tests it as a system. If names is empty, it runs all tests of the lab.
func testLab(cmd *cobra.Command, f runFlags, v variant, lab string, names []string) (err error) {
	dir, err := os.MkdirTemp("", "harness-lab-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	built, err := labnode.Build(cmd.Context(), lab, dir)
	if err != nil {
		return usage("--lab %s: %w", lab, err)
	}
	f.command, f.notes = "test --lab "+shell.Quote(lab)+v.String(), labnode.Notes()
	if len(names) == 0 {
		names = labnode.Parts()
	}
	all, err := choose(names)
	if err != nil {
		return err
	}
	runnable, incomplete, err := runnableWithLab(cmd.OutOrStdout(), built, all, names)
	if err != nil {
		return err
	}
	f.skipped = len(all) - len(runnable)
	if err := testSystem(cmd, f, v, built.System, runnable); err != nil || !incomplete {
		return err
	}
	return &exit{code: exitUnknown}
}

// noSnapshots is why the labs before 2021 cannot run part 2D.
const noSnapshots = "the lab has no snapshots: since 2021, Raft has Snapshot(index, snapshot), and ApplyMsg has SnapshotValid, Snapshot and SnapshotIndex"

// runnableWithLab returns the arguments for the scenarios that can run with a lab, and prints why the others are skipped. "incomplete" is
// true if one is skipped although it is a test of the lab's year. It is an error if the user has named a skipped scenario.
func runnableWithLab(out io.Writer, lab *labnode.Lab, all []named, names []string) (runnable []string, incomplete bool, err error) {
	skipped := map[string][]string{} // by the reason
	for _, s := range all {
		arg, reason := cmp.Or(s.file, s.Name), lab.MissingName(s.Scenario)
		if s.Cluster.Snapshots > 0 && !lab.System.Has(system.Snapshots) {
			reason = noSnapshots
		}
		switch {
		case reason == "":
			runnable = append(runnable, arg)
		case slices.Contains(names, arg):
			return nil, false, usage("%s cannot run, because %s", arg, reason)
		default:
			skipped[reason], incomplete = append(skipped[reason], arg), incomplete || reason != noSnapshots
		}
	}
	reasons := slices.Sorted(maps.Keys(skipped))
	if len(runnable) == 0 {
		return nil, false, usage("%s cannot run, because %s", strings.Join(names, " and "), strings.Join(reasons, "; and "))
	}
	for _, reason := range reasons {
		fmt.Fprintf(out, "skipped %s, because %s\n", some(skipped[reason]), reason)
	}
	return runnable, incomplete, nil
}
