package export

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/pkg/harness/load"
)

const start = 1000

// history returns operations of one client after the other, each of which takes 10 ns. Times that are set stay.
func history(operations ...load.Operation) []load.Operation {
	for i := range operations {
		op := &operations[i]
		op.ID = i + 1
		if op.Call == 0 {
			op.Call, op.Return = start+int64(i)*20, start+int64(i)*20+10
		}
		if op.Client == "" {
			op.Client = "c1.1"
		}
		if op.Outcome == "" {
			op.Outcome = load.OK
		}
	}
	return operations
}

// written returns the histories as they are in the files.
func written(t *testing.T, operations []load.Operation) string {
	t.Helper()
	var text strings.Builder
	for _, h := range Histories(operations, start) {
		text.WriteString(h.Model + " " + h.Key + "\n")
		if err := h.Write(&text); err != nil {
			t.Fatal(err)
		}
	}
	return text.String()
}

func TestHistories_Register(t *testing.T) {
	got := written(t, history(
		load.Operation{Kind: load.Get, Key: "r1"},
		load.Operation{Kind: load.Put, Key: "r1", Input: "c1.1.1", Revision: 5},
		load.Operation{Kind: load.CAS, Key: "r1", Input: "c1.1.2", Expect: 5, Swapped: true, Revision: 6},
		load.Operation{Kind: load.CAS, Key: "r1", Input: "c1.1.3", Expect: 5, Revision: 6},                 // refused
		load.Operation{Kind: load.CAS, Key: "r1", Input: "c1.1.4", Expect: 99, Outcome: load.Failed},       // no read returned revision 99
		load.Operation{Kind: load.Get, Key: "r1", Output: "c1.1.2", Found: true, Revision: 6},              // the value of operation 3
		load.Operation{Kind: load.Get, Key: "r1", Output: "never \"written\"", Found: true, Revision: 666}, // a fault of the store
		load.Operation{Kind: load.Delete, Key: "r1", Found: true},
	))
	want := `cas-register r1
{:index 0, :time 0, :process 0, :type :invoke, :f :read, :value nil}
{:index 1, :time 10, :process 0, :type :ok, :f :read, :value nil}
{:index 2, :time 20, :process 0, :type :invoke, :f :write, :value 2}
{:index 3, :time 30, :process 0, :type :ok, :f :write, :value 2}
{:index 4, :time 40, :process 0, :type :invoke, :f :cas, :value [2 3]}
{:index 5, :time 50, :process 0, :type :ok, :f :cas, :value [2 3]}
{:index 6, :time 60, :process 0, :type :invoke, :f :cas, :value [2 4]}
{:index 7, :time 70, :process 0, :type :fail, :f :cas, :value [2 4]}
{:index 8, :time 80, :process 0, :type :invoke, :f :write, :value 5}
{:index 9, :time 90, :process 0, :type :fail, :f :write, :value 5}
{:index 10, :time 100, :process 0, :type :invoke, :f :read, :value nil}
{:index 11, :time 110, :process 0, :type :ok, :f :read, :value 3}
{:index 12, :time 120, :process 0, :type :invoke, :f :read, :value nil}
{:index 13, :time 130, :process 0, :type :ok, :f :read, :value "never \"written\""}
{:index 14, :time 140, :process 0, :type :invoke, :f :write, :value nil}
{:index 15, :time 150, :process 0, :type :ok, :f :write, :value nil}
`
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// TestHistories_Unknown: after an operation of unknown outcome a client goes on as another process, and its write stays possible.
func TestHistories_Unknown(t *testing.T) {
	timeout := []load.Attempt{{Return: start + 500}}
	got := written(t, history(
		load.Operation{Kind: load.Append, Key: "a1", Input: "c1.1.1;", Outcome: load.Unknown, Call: start + 1, Return: load.Forever, Attempts: timeout},
		load.Operation{Kind: load.Append, Key: "a1", Input: "c2.1.1;", Client: "c2.1", Call: start + 2, Return: start + 9},
		load.Operation{Kind: load.Get, Key: "a1", Client: "c1.2", Output: "c2.1.1;c1.1.1;", Found: true, Call: start + 600, Return: start + 700},
	))
	want := `list-append 
{:index 0, :time 1, :process 0, :type :invoke, :f :txn, :value [[:append "a1" 1]]}
{:index 1, :time 2, :process 1, :type :invoke, :f :txn, :value [[:append "a1" 2]]}
{:index 2, :time 9, :process 1, :type :ok, :f :txn, :value [[:append "a1" 2]]}
{:index 3, :time 500, :process 0, :type :info, :f :txn, :value [[:append "a1" 1]]}
{:index 4, :time 600, :process 2, :type :invoke, :f :txn, :value [[:r "a1" nil]]}
{:index 5, :time 700, :process 2, :type :ok, :f :txn, :value [[:r "a1" [2 1]]]}
`
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestHistories_Set(t *testing.T) {
	got := written(t, history(
		load.Operation{Kind: load.Add, Input: "1"},
		load.Operation{Kind: load.Echo, Input: "2"}, // Jepsen has no model for it
		load.Operation{Kind: load.Read, Output: "1 7"},
	))
	want := `set-full 
{:index 0, :time 0, :process 0, :type :invoke, :f :add, :value 1}
{:index 1, :time 10, :process 0, :type :ok, :f :add, :value 1}
{:index 2, :time 40, :process 0, :type :invoke, :f :read, :value nil}
{:index 3, :time 50, :process 0, :type :ok, :f :read, :value [1 7]}
`
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
