package shrink_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/plan"
)

func TestShrink_ConfirmsTheLastRoundFirst(t *testing.T) {
	var rounds []string
	for i := range 6 {
		rounds = append(rounds, fmt.Sprintf("  - {name: list-%d, requests: {each: [{name: a%[1]d, then: lose}, {name: b%[1]d, then: lose}]}}\n", i))
	}
	for _, c := range []struct {
		needs, named string
		want         string // the faults of the runs until the first failure
	}{
		{"b5", "", "[2]"},
		{"b5", "b5", "[1]"},
		{"b5", "a2", "[1 2]"},
		{"a3 b5", "", "[2 4 8]"},
	} {
		var sizes []int
		isConfirmed := false
		r := shrinkSlowly(t, strings.Join(rounds, "  - checkpoint: true\n"), func(p *plan.Plan) shrink.Outcome {
			faults, lost := hitRequests(p)
			lacks := slices.ContainsFunc(strings.Fields(c.needs), func(name string) bool { return !slices.Contains(lost, name) })
			if len(plan.Rounds(p)) == 1 && !isConfirmed {
				sizes = append(sizes, len(faults))
				isConfirmed = !lacks
			}
			named := slices.DeleteFunc(slices.Clone(faults), func(f check.Fault) bool { return f.Request.Name != c.named })
			return shrink.Outcome{Failed: !lacks, Faults: faults, Suspect: "list-5", Named: named}
		})
		if fmt.Sprint(sizes) != c.want || shrink.Faults(r.Plan) != len(strings.Fields(c.needs)) || len(plan.Rounds(r.Plan)) != 1 {
			t.Errorf("%+v: the first runs had %v faults, and the result is:\n%s", c, sizes, r.Plan.Source())
		}
	}
}
