package live

import (
	"testing"

	"whitewater/internal/check"
)

// raftnode refuses this change unless it is forced, and the system file does not say so.
func TestRun_ChangesMembersWithoutALiveMajority(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("waits for elections")
	}
	result := live(t.Context(), t, `timeline:
  - await: {ops: 30}
  - {kill: follower, as: Dead, name: down}
  - await: {ops: 10}
  - members: {remove: leader, begin: true}
  - restart: Dead
  - await: {ops: 30}
    within: 20s
`, nil)
	if result.Verdict != check.Pass {
		t.Errorf("got %+v", result)
	}
}
