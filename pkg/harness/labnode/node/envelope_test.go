package node

import (
	"encoding/gob"
	"reflect"
	"testing"
)

type (
	ownHeader struct{ Epoch int }
	ownNoOp   struct{ Leader int }
	ownRecord struct {
		Born int
		Op   any
	}
	ownArgs struct {
		Head ownHeader
		Logs []*ownRecord
		Rest []int
		Last bool
	}
)

func TestEnvelope(t *testing.T) {
	gob.Register(ownNoOp{})
	names := Names{"Term": "Head.Epoch", "Entries": "Logs"}
	sent := ownArgs{Head: ownHeader{7}, Logs: []*ownRecord{{5, 1}, {6, nil}, {7, ownNoOp{2}}}, Rest: []int{}}
	e, err := seal(&sent, names, Names{"Term": "Born"})
	if err != nil {
		t.Fatal(err)
	}
	if entries, _ := e["Entries"].([]any); e["Term"] != int64(7) || len(entries) != 3 || entries[1].(map[string]any)["Term"] != int64(6) {
		t.Errorf("the proxy does not see the paper's names in %v", e)
	}
	var got *ownArgs
	want := ownArgs{Head: sent.Head, Logs: sent.Logs} // an empty list arrives as nil
	if err := e.open(&got, names); err != nil || !reflect.DeepEqual(*got, want) {
		t.Errorf("received %+v, %v, want %+v", got, err, want)
	}
	e["Term"], e["Last"] = uint64(9), true
	if err := e.open(&got, names); err != nil || got.Head.Epoch != 9 || !got.Last {
		t.Errorf("received %+v, %v after the proxy changed two fields", got, err)
	}
}
