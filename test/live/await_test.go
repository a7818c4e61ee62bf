package live

import (
	"slices"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Every node has printed a ready line, but only n3 does so after the restart has begun.
func TestRun_FaultsFollowALineAndALag(t *testing.T) {
	t.Parallel()
	result := live(t.Context(), t, `timeline:
  - restart: n3
  - {await: {printed: {of: any, line: "^ready "}}, as: P}
  - kill: P
  - {await: {lagging: {of: P, entries: 20}}, as: L}
  - restart: L
  - await: {ops: 20}
`, nil)
	if result.Verdict == check.Unknown && result.Starved {
		cmdtest.SkipOnBusyHost(t, result.Summary)
	}
	if result.Verdict != check.Pass || !slices.Equal(result.Faults[len(result.Faults)-1].Nodes, []string{"n3"}) {
		t.Fatalf("%s\nfaults: %+v", verdicts(result), result.Faults)
	}
	states, err := (&runfolder.Folder{Dir: result.Folder}).States()
	if !slices.ContainsFunc(states, func(s string) bool { return strings.HasPrefix(s, "leader") && strings.Contains(s, "| down") }) {
		t.Errorf("no state has a leader and a dead node: %q (%v)", states, err)
	}
}
