package cluster

import (
	"errors"
	"syscall"
	"testing"
)

// A removed node may learn of its removal only after a restart. Once it is a member again, or its removal is refused, its exits count.
func TestAllowExit_LastsUntilTheNodeIsAdded(t *testing.T) {
	c, _ := startFake(t, func(*Options) {})
	exitsAfterRestart := func() int {
		t.Helper()
		if err := c.Restart(t.Context(), []string{"n2"}); err != nil {
			t.Fatal(err)
		}
		if err := c.nodes[1].process.Signal(syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		<-c.nodes[1].ended
		return len(c.Unexpected())
	}
	if err := c.AllowExit("n2"); err != nil {
		t.Fatal(err)
	}
	c.ChangeMembers(nil, []string{"n2"})
	if err := errors.Join(c.AllowExit("n2"), c.RevokeExit("n2")); err != nil { // a second removal is refused, but the first still holds
		t.Fatal(err)
	}
	if n := exitsAfterRestart(); n != 0 {
		t.Errorf("the removed node has %d unexpected exits", n)
	}
	c.ChangeMembers([]string{"n2"}, nil)
	if n := exitsAfterRestart(); n != 1 {
		t.Errorf("the member has %d unexpected exits, want 1", n)
	}
	if err := errors.Join(c.AllowExit("n2"), c.RevokeExit("n2")); err != nil {
		t.Fatal(err)
	}
	if n := exitsAfterRestart(); n != 2 {
		t.Errorf("after a refused removal, the member has %d unexpected exits, want 2", n)
	}
}
