package lab

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/launch"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/system"
)

// TestRunnableWithLab: a lab without snapshots is complete without part 2D, and it is a mistake to ask for nothing else.
func TestRunnableWithLab(t *testing.T) {
	for _, c := range []struct{ args, want string }{
		{"2A 2D", "skipped 2d-snapshot-all-crash, 2d-snapshot-basic, 2d-snapshot-init and 4 more scenarios, because the lab has no snapshots"},
		{"2D", "2D cannot run, because the lab has no snapshots"},
		{"2A 2d-snapshot-basic", "2d-snapshot-basic cannot run, because the lab has no snapshots"},
	} {
		all, err := launch.Choose(strings.Fields(c.args))
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		runnable, incomplete, err := runnableWithLab(&out, &labnode.Lab{System: &system.System{}}, all, strings.Fields(c.args))
		if err != nil {
			out.WriteString(err.Error())
		} else if want := []string{"2a-initial-election", "2a-many-elections", "2a-re-election"}; !slices.EqualFunc(runnable, want, func(s launch.Scenario, name string) bool { return s.Name == name }) || incomplete {
			t.Errorf("%s: %v can run, incomplete: %v", c.args, runnable, incomplete)
		}
		if !strings.HasPrefix(out.String(), c.want) {
			t.Errorf("%s: got %q, want %q", c.args, &out, c.want)
		}
	}
}
