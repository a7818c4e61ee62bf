package reference

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/workload"
	public "whitewater/pkg/harness/check"
)

func TestReference_Checks(t *testing.T) {
	table, listed := Head("check", "what must hold", "needs"), map[string]bool{}
	for _, c := range slices.Concat(workload.Checks(), []check.Check{check.Availability(1), check.Failover()}, public.All(), public.Keyless()) {
		if listed[c.Name] {
			continue
		}
		listed[c.Name] = true
		if c.Property == "" {
			t.Errorf("the check %s does not say what must hold", c.Name)
		}
		needs := ""
		switch c.From {
		case 0, check.Clients:
		case check.EventLog:
			needs = "raftnode"
		default:
			needs = Code(c.Judge(t.Context(), &check.Run{Missing: c.From}).Lacks)
		}
		table += Row(Code(c.Name), Sentence(c.Property), needs)
	}
	compare(t, "checks.md", map[string]string{"checks": table})
}
