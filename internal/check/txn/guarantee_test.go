package txn_test

import (
	"testing"

	"whitewater/internal/check/txn"
	"whitewater/internal/check/txn/txntest"
)

// TestMissed_SimulatedDatabase: a database that implies a guarantee keeps it, and one that is weaker breaks it.
func TestMissed_SimulatedDatabase(t *testing.T) {
	for g := txn.MonotonicAtomicView; g <= txn.Causal; g++ {
		weak := txn.ReadUncommitted
		if g == txn.ReadYourWrites || g == txn.MonotonicReads {
			weak = txn.SnapshotIsolation // its snapshots may be old
		}
		broken := false
		for _, kind := range []txn.Kind{txn.ListAppend, txn.RWRegister} {
			for seed := range uint64(4) {
				c := txntest.Config{Kind: kind, Model: g.ImpliedBy(), Seed: seed, Txns: 400, Keys: 3 + int(seed), WritesPerKey: 16}
				if found, complete := txn.Missed(t.Context(), txntest.History(c), txn.Options{Kind: kind}, g); found != nil || !complete {
					t.Fatalf("guarantee %d, %+v: %+v, complete: %t", g, c, found, complete)
				}
				c.Model = weak
				found, _ := txn.Missed(t.Context(), txntest.History(c), txn.Options{Kind: kind}, g)
				broken = broken || found != nil
			}
		}
		if !broken {
			t.Errorf("%s keeps the guarantee %d", weak, g)
		}
	}
}
