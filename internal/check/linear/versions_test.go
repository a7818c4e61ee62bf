package linear

import (
	"testing"

	"whitewater/pkg/harness/load"
)

func TestRegister_VersionsMayBeginAgainOnlyAfterADeleteWithoutRevision(t *testing.T) {
	for deletedAt, want := range map[uint64]bool{0: true, 6: false} {
		s := register{present: true, value: "a", revision: 5, exact: true}
		s, _ = s.step(load.Operation{Kind: load.Delete, Outcome: load.OK, Found: true, Revision: deletedAt})
		s, _ = s.step(load.Operation{Kind: load.Put, Outcome: load.OK, Input: "b"})
		if _, possible := s.step(load.Operation{Kind: load.Get, Outcome: load.OK, Found: true, Output: "b", Revision: 1}); possible != want {
			t.Errorf("revision 1 after a delete at revision %d: possible is %v", deletedAt, possible)
		}
	}
}
