package load

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"time"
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

// refusing is a driver whose nodes refuse everything.
type refusing struct{ answering }

func (refusing) Connect() Conn                              { return refusing{} }
func (refusing) Do(context.Context, Node, *Operation) Reply { return Reply{Outcome: Refused} }

func TestClients_StayWithTheirNodes(t *testing.T) {
	reads := func(Client) Generator { return GeneratorFunc(func(Turn) Operation { return Operation{Kind: Get} }) }
	for name, o := range map[string]Options{
		"sessions":    {Workload: &Workload{Generator: reads, Sessions: true}},
		"like Jepsen": {Workload: &Workload{Generator: reads}, LikeJepsen: true, Rate: 1000},
	} {
		done := make(chan Operation, 20)
		o.Driver, o.Clients, o.RequestTimeout, o.Deadline = refusing{}, 2, 20*time.Millisecond, 20*time.Millisecond
		o.OnDone = func(op Operation) {
			select {
			case done <- op:
			default:
			}
		}
		l, err := Start(t.Context(), o, func() []Node { return []Node{{ID: "1", URL: "a"}, {ID: "2", URL: "b"}} })
		if err != nil {
			t.Fatal(err)
		}
		for range cap(done) {
			op := <-done
			if slices.ContainsFunc(op.Attempts, func(a Attempt) bool { return a.Node != op.Client[1:2] }) || o.LikeJepsen && len(op.Attempts) > 1 {
				t.Errorf("%s: %s made %+v", name, op.Client, op.Attempts)
			}
		}
		l.Stop()
	}
}
