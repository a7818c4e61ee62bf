package load

import (
	"bytes"
	"context"
	"slices"
	"testing"
)

// answering is a driver whose reads in transactions return the list [1 2].
type answering struct{}

func (answering) Kinds() []Kind { return []Kind{Txn} }
func (answering) Connect() Conn { return answering{} }
func (answering) Close()        {}

func (answering) Do(_ context.Context, _ Node, op *Operation) Reply {
	op.Micro[0].List, op.Statements = []int64{1, 2}, []string{"SELECT"}
	return Reply{Outcome: OK}
}

func TestWorkload_TransactionsAreRecordedAndForgotten(t *testing.T) {
	value := int64(3)
	txn := Operation{Kind: Txn, Micro: []Micro{{Kind: MicroRead, Key: "x"}, {Kind: MicroAppend, Key: "y", Value: &value}}}
	w := &Workload{Setup: []Operation{txn}, Generator: func(Client) Generator { return GeneratorFunc(func(Turn) Operation { return txn }) }}
	var file bytes.Buffer
	l, err := Start(t.Context(), Options{Driver: answering{}, Workload: w, Clients: 2, Record: &file, Forget: true}, func() []Node { return []Node{{ID: "n1"}} })
	if err != nil {
		t.Fatal(err)
	}
	if err := l.AwaitOK(t.Context(), 10); err != nil {
		t.Fatal(err)
	}
	l.Stop()
	history, err := ReadHistory(&file)
	if err != nil || len(history) != l.Stats().Total.OK+1 || len(l.History()) != 0 {
		t.Fatalf("%d recorded, %d kept, %+v: %v", len(history), len(l.History()), l.Stats(), err)
	}
	for i, op := range history {
		if op.Setup != (i == 0) || op.Transaction() != "r x [1 2], append y 3" || len(op.Statements) != 1 || !op.Writes() {
			t.Fatalf("operation %d is %+v", i, op)
		}
	}
}

func TestKeySet(t *testing.T) {
	keys := []string{"r1.0", "r1.64", "r1.007", "r1.-1", "r1.99999999999", "r1.", "7", "plain", "a1.0"}
	var s KeySet
	for _, key := range slices.Concat(keys, keys) {
		s.Add(key)
	}
	if got := slices.Sorted(s.All()); !slices.Equal(got, slices.Sorted(slices.Values(keys))) {
		t.Errorf("got %v", got)
	}
}
