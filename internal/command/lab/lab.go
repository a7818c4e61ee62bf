package lab

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/launch"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/system"
)

// Lab is a lab's Raft that is ready to be tested.
type Lab struct {
	System     *system.System
	Scenarios  []launch.Scenario
	Skipped    int
	Incomplete bool // a scenario is skipped although it is a test of the lab's year
}

// WithBuilt compiles the Raft in the folder "source" into a program, which exists while it calls "use".
func WithBuilt(ctx context.Context, source string, use func(*labnode.Lab) error) (err error) {
	dir, err := os.MkdirTemp("", "harness-lab-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	built, err := labnode.Build(ctx, source, dir)
	if err != nil {
		return shell.Usage("--lab %s: %w", source, err)
	}
	return use(built)
}

// With is like [WithBuilt], and also chooses scenarios. No names mean all tests of the lab.
func With(ctx context.Context, source string, names []string, out io.Writer, use func(Lab) error) error {
	if len(names) == 0 {
		names = labnode.Parts()
	}
	return WithBuilt(ctx, source, func(built *labnode.Lab) error {
		all, err := launch.Choose(names)
		if err != nil {
			return err
		}
		runnable, incomplete, err := runnableWithLab(out, built, all, names)
		if err != nil {
			return err
		}
		return use(Lab{built.System, runnable, len(all) - len(runnable), incomplete})
	})
}

// Spelled returns the words that name the lab in a command.
func Spelled(source string) string { return "--lab " + shell.Quote(source) }

// Scenarios returns the lab's tests and some further scenarios, without those that look for a name that was not recognised in the lab.
func Scenarios(built *labnode.Lab, further []launch.Scenario) ([]launch.Scenario, error) {
	tests, err := launch.Choose(labnode.Parts())
	if err != nil {
		return nil, err
	}
	lacksName := func(s launch.Scenario) bool { return built.MissingName(s.Plan) != "" }
	return slices.DeleteFunc(append(tests, further...), lacksName), nil
}

// noSnapshots is why the labs before 2021 cannot run part 2D.
const noSnapshots = "the lab has no snapshots: since 2021, Raft has Snapshot(index, snapshot), and ApplyMsg has SnapshotValid, Snapshot and SnapshotIndex"

// runnableWithLab returns the scenarios that can run with a lab, and prints why the others are skipped. "incomplete" is
// true if one is skipped although it is a test of the lab's year. It is an error if the user has named a skipped scenario.
func runnableWithLab(out io.Writer, lab *labnode.Lab, all []launch.Scenario, names []string) (runnable []launch.Scenario, incomplete bool, err error) {
	skipped := map[string][]string{} // by the reason
	for _, s := range all {
		arg, reason := s.Arg(), lab.MissingName(s.Plan)
		if s.Cluster.Snapshots > 0 && !lab.System.Has(system.Snapshots) {
			reason = noSnapshots
		}
		switch {
		case reason == "":
			s.Named = true // the lab has no test that may be left out for another reason
			runnable = append(runnable, s)
		case s.Named:
			return nil, false, shell.Usage("%s cannot run, because %s", arg, reason)
		default:
			skipped[reason], incomplete = append(skipped[reason], arg), incomplete || reason != noSnapshots
		}
	}
	reasons := slices.Sorted(maps.Keys(skipped))
	if len(runnable) == 0 {
		return nil, false, shell.Usage("%s cannot run, because %s", strings.Join(names, " and "), strings.Join(reasons, "; and "))
	}
	for _, reason := range reasons {
		fmt.Fprintf(out, "skipped %s, because %s\n", launch.Some(skipped[reason]), reason)
	}
	return runnable, incomplete, nil
}
