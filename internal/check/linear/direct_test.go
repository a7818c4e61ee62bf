package linear

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/pkg/harness/load"
)

// traffic describes clients of a correct store with one key.
type traffic struct {
	clients, operations int
	kinds               []load.Kind
	revisions           bool
	unknownOneIn        int
}

func (c traffic) history(r *rand.Rand) []load.Operation {
	ops, effect, free := make([]load.Operation, c.operations), make([]int64, c.operations+1), make([]int64, c.clients)
	for i := range ops {
		client := slices.Index(free, slices.Min(free))
		call := free[client] + 1 + r.Int64N(20)
		effect[i+1] = call + r.Int64N(50)
		free[client] = effect[i+1] + r.Int64N(50)
		ops[i] = load.Operation{ID: i + 1, Client: fmt.Sprint("c", client), Key: "k", Kind: c.kinds[r.IntN(len(c.kinds))], Call: call, Return: free[client], Outcome: load.OK}
	}
	slices.SortStableFunc(ops, func(a, b load.Operation) int { return cmp.Compare(effect[a.ID], effect[b.ID]) })
	var now, before register
	for i := range ops {
		op := &ops[i]
		if op.Kind != load.Get && op.Kind != load.Delete {
			op.Input = fmt.Sprintf("v%d;", op.ID)
		}
		if expected := []register{now, before}[r.IntN(2)]; op.Kind == load.CAS && c.revisions {
			op.Expect = expected.revision
		} else if op.Kind == load.CAS {
			op.ExpectValue = expected.value
		}
		next := respond(op, now, uint64(i+1))
		if !c.revisions {
			op.Revision = 0
		}
		if op.Kind != load.Get && r.IntN(c.unknownOneIn) == 0 {
			op.Outcome, op.Return, op.Found, op.Swapped, op.Revision = load.Unknown, load.Forever, false, false, 0
			next = []register{now, next}[r.IntN(2)]
		}
		if next != now {
			before, now = now, next
		}
	}
	return ops
}

// respond fills in the response of a correct store, and returns its next state.
func respond(op *load.Operation, s register, index uint64) register {
	switch op.Kind {
	case load.Get:
		op.Found, op.Output = s.present, s.value
	case load.Delete:
		if op.Found = s.present; op.Found {
			op.Revision = index
		}
		return register{}
	case load.Append:
		s = register{present: true, value: s.value + op.Input, revision: index}
	default:
		op.Swapped = op.Kind == load.CAS && op.Expect == s.revision || op.Kind == load.CAS && op.ExpectValue != "" && op.ExpectValue == s.value
		if op.Swapped = op.Swapped && (s.present || op.ExpectValue == ""); op.Swapped || op.Kind == load.Put {
			s = register{present: true, value: op.Input, revision: index}
		}
	}
	op.Revision = s.revision
	return s
}

// doctor changes one response, or the time of one operation.
func doctor(r *rand.Rand, ops []load.Operation) {
	op, other := &ops[r.IntN(len(ops))], ops[r.IntN(len(ops))]
	switch how := r.IntN(4); {
	case op.Outcome != load.OK:
	case how == 0:
		op.Call = r.Int64N(300)
		op.Return = op.Call + r.Int64N(30)
	case how == 1:
		op.Revision = other.Revision
	case op.Kind == load.Get:
		op.Output, op.Revision = cmp.Or(other.Output, other.Input), other.Revision
		op.Found = op.Output != ""
	case op.Kind == load.CAS:
		op.Swapped = !op.Swapped
	case op.Kind == load.Delete:
		op.Found = !op.Found
	}
}

func TestDecide_AgreesWithPorcupine(t *testing.T) {
	histories := int(checktest.Seeds(10_000))
	for set, kinds := range kindSets()[:4] {
		verdicts := map[porcupine.CheckResult]int{}
		for seed := range uint64(histories) {
			r := rand.New(rand.NewPCG(seed, 0))
			ops := traffic{1 + r.IntN(5), 1 + r.IntN(12), kinds, r.IntN(2) == 0, 6}.history(r)
			for range r.IntN(4) {
				doctor(r, ops)
			}
			got, want := decide(ops), porcupine.CheckOperationsTimeout(model(func() bool { return false }), porcupineOperations(ops), 0)
			if verdicts[got]++; got != want && (got != porcupine.Unknown || set < 2) {
				t.Fatalf("%v, seed %d: %s, but porcupine says %s:\n%s", kinds, seed, got, want, lines(ops))
			}
			if got == porcupine.Ok && decide(asPuts(ops)) != porcupine.Ok && set > 0 {
				t.Fatalf("%v, seed %d: not linearizable as puts:\n%s", kinds, seed, lines(ops))
			}
		}
		t.Log(kinds, verdicts)
		if verdicts[porcupine.Unknown] > histories/10 || verdicts[porcupine.Illegal] < histories/10 {
			t.Errorf("%v: verdicts %v, want few unknown and many illegal", kinds, verdicts)
		}
	}
}

func hotKey(operations int, planted bool) []load.Operation {
	kinds := []load.Kind{load.Get, load.Get, load.Get, load.Get, load.Put, load.Put, load.Put, load.CAS, load.Delete}
	ops := traffic{50, operations, kinds, true, 1000}.history(rand.New(rand.NewPCG(1, 0)))
	if planted {
		found := func(op load.Operation) bool { return op.Kind == load.Get && op.Found }
		late := ops[operations*9/10:]
		old, stale := ops[slices.IndexFunc(ops, found)], &late[slices.IndexFunc(late, found)]
		stale.Output, stale.Revision = old.Output, old.Revision
	}
	return ops
}

func TestLinearizability_AHotKeyNeedsNoSearch(t *testing.T) {
	for planted, want := range map[bool]check.Verdict{false: check.Pass, true: check.Fail} {
		f := Check().Judge(t.Context(), &check.Run{History: hotKey(3000, planted), Limits: check.Limits{Time: time.Nanosecond}})
		if f.Verdict != want || len(f.Operations) > 4 || planted && len(f.Allowed) == 0 {
			t.Errorf("planted %v: %s, %d operations: %s", planted, f.Verdict, len(f.Operations), f.Summary)
		}
	}
}

func TestLinearizability_ValuesMayRepeat(t *testing.T) {
	ops := []load.Operation{
		{ID: 1, Kind: load.Put, Input: "1", Call: 1, Return: 2, Outcome: load.OK},
		{ID: 2, Kind: load.Put, Input: "1", Call: 3, Return: load.Forever, Outcome: load.Unknown},
		{ID: 3, Kind: load.Get, Output: "1", Found: true, Call: 4, Return: 5, Outcome: load.OK},
		{ID: 4, Kind: load.Put, Input: "2", Call: 6, Return: 7, Outcome: load.OK},
		{ID: 5, Kind: load.Get, Output: "1", Found: true, Call: 8, Return: 9, Outcome: load.OK},
	}
	if f := Check().Judge(t.Context(), &check.Run{History: ops}); f.Verdict != check.Pass {
		t.Errorf("%s: %s", f.Verdict, f.Summary)
	}
	if f := Check().Judge(t.Context(), &check.Run{History: slices.Delete(ops, 1, 2)}); f.Verdict != check.Fail {
		t.Errorf("without the second put, %s: %s", f.Verdict, f.Summary)
	}
}

func BenchmarkHotKey(b *testing.B) {
	for _, operations := range []int{10_000, 100_000} {
		for _, name := range []string{"sound", "planted"} {
			b.Run(fmt.Sprintf("%d/%s", operations, name), func(b *testing.B) {
				run := &check.Run{History: hotKey(operations, name == "planted")}
				defer checktest.Measure(b)()
				for b.Loop() {
					if f := Check().Judge(b.Context(), run); f.Verdict != map[string]check.Verdict{"sound": check.Pass, "planted": check.Fail}[name] {
						b.Fatal(f.Summary)
					}
				}
			})
		}
	}
}

// BenchmarkPorcupine gives the search alone the same kind of history. Its time grows so steeply that the largest size gets only five
// seconds: where "decided" is 0, the time is a lower bound.
func BenchmarkPorcupine(b *testing.B) {
	for _, operations := range []int{20, 25, 30} {
		ops, limit := hotKey(operations, false), time.Minute
		if operations == 30 {
			limit = 5 * time.Second
		}
		b.Run(fmt.Sprintf("%d/search", operations), func(b *testing.B) {
			defer checktest.Measure(b)()
			decided := 1.0
			for b.Loop() {
				s := newSearch(b.Context(), check.Limits{Time: limit, MemoryBytes: defaultSearchMemory})
				if s.porcupine(ops, s.deadline) == porcupine.Unknown {
					decided = 0
				}
			}
			b.ReportMetric(decided, "decided")
		})
		b.Run(fmt.Sprintf("%d/direct", operations), func(b *testing.B) {
			defer checktest.Measure(b)()
			for b.Loop() {
				if found := decide(ops); found != porcupine.Ok {
					b.Fatal(found)
				}
			}
		})
	}
}
