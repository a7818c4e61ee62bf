package kv

import (
	"bytes"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Whatever the clock says, a new cluster begins far above the state, and two clusters from one state begin far from each other.
func TestMachine_BeginCluster(t *testing.T) {
	written := time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC)
	begin := func(now time.Time) protocol.Index {
		m := NewMachine()
		put := Command{Op: OpPut, Time: uint64(written.UnixMilli()), Key: []byte("k"), Value: []byte("v")}
		if err := m.Apply(t.Context(), []protocol.Entry{{Index: 1, Term: 1, Data: put.Encode()}}); err != nil {
			t.Fatal(err)
		}
		at := m.BeginCluster(2, now)
		var snapshot bytes.Buffer
		if err := m.view().write(&snapshot); err != nil {
			t.Fatal(err)
		}
		restored := NewMachine()
		if err := restored.Restore(t.Context(), at, &snapshot); err != nil {
			t.Fatal(err)
		}
		if item, _, _ := restored.Get("k"); item.Revision != 1 || string(item.Value) != "v" || at.Term != 2 {
			t.Errorf("clock %v: the state at %v has %+v", now, at, item)
		}
		if at.Index < protocol.Index(written.UnixMicro()) || at.Index >= 1<<53 {
			t.Errorf("clock %v: the cluster begins at %d", now, at.Index)
		}
		return at.Index
	}
	if first, second := begin(written.Add(time.Hour)), begin(written.Add(time.Hour+time.Minute)); second-first != 60e6 {
		t.Errorf("two restores a minute apart begin at %d and %d", first, second)
	}
	for _, wrong := range []time.Time{{}, time.Unix(5, 0), written.Add(-time.Hour)} {
		if first, second := begin(wrong), begin(wrong); first == second {
			t.Errorf("clock %v: two restores begin at %d", wrong, first)
		}
	}
}
