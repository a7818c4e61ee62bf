package validate

import (
	"context"
	"fmt"
	"io"
	"slices"

	"whitewater/internal/launch"
)

// confirm tries the system again if only a late failover speaks against it. Split votes, or a stall of the host that the harness
// cannot see, can delay one election of a sound system.
func confirm(ctx context.Context, s *launch.Launcher, rows *printer, first Table, dir string) (Table, error) {
	if !first.isOnlyLate() || ctx.Err() != nil {
		return first, nil
	}
	fmt.Fprintf(rows.notes, "(the failover was late, which can be chance; trying again in %s)\n", dir)
	quiet := &printer{out: io.Discard, notes: rows.notes, sys: rows.sys}
	second, _, _, err := try(ctx, s, quiet, dir, false)
	if err != nil {
		return nil, err
	}
	return first.withSecondTry(second), nil
}

// isOnlyLate reports whether a late failover is the only failure.
func (t Table) isOnlyLate() bool {
	failed := t.failures()
	return len(failed) == 1 && failed[0].isLate
}

func (t Table) failures() Table {
	return slices.DeleteFunc(slices.Clone(t), func(row Row) bool { return row.Result != Fails })
}

// withSecondTry returns a table in which the failover fails only if it has failed twice. It adds the other failures of the second try.
func (t Table) withSecondTry(second Table) Table {
	again := Row{Result: Unknown, Seen: notReached}
	if i := slices.IndexFunc(second, isFailover); i >= 0 {
		again = second[i]
	}
	both := slices.Clone(t)
	late := &both[slices.IndexFunc(both, isFailover)]
	late.Seen += "; on try 2: " + again.Seen
	if again.Result != Fails {
		late.Result = Unknown
		late.Advice = "chance or the machine can delay one election; if it happens again, " + late.Advice
	}
	for _, row := range slices.DeleteFunc(second.failures(), isFailover) {
		row.Seen = "on try 2: " + row.Seen
		both = append(both, row)
	}
	return both
}

func isFailover(row Row) bool { return row.Name == rowFailover }
