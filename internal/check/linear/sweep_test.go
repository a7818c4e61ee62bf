package linear

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/check/linear/lineartest"
	"whitewater/pkg/harness/load"
)

func oracle(ops []load.Operation) bool {
	return porcupine.CheckOperations(model(func() bool { return false }), porcupineOperations(ops))
}

func never(*sweep) bool { return false }

// smallRegister returns a history with few values, sorted by return, of which about half are not linearizable.
func smallRegister(seed uint64) []load.Operation {
	r := rand.New(rand.NewPCG(seed, 0))
	values := 1 + r.IntN(4)
	ops := slices.Collect(lineartest.Operations(lineartest.Config{
		Seed: seed, Operations: 1 + r.IntN(18), Clients: 2 + r.IntN(7), Values: values, TimeOuts: r.Float64() / 2, AllKinds: r.IntN(2) == 0,
	}))
	for range r.IntN(4) {
		switch op := &ops[r.IntN(len(ops))]; {
		case op.Outcome == load.Unknown:
			op.Outcome = load.Failed
		case op.Kind == load.Get:
			op.Output, op.Found = strconv.Itoa(r.IntN(values)), true
		case op.Kind == load.CAS:
			op.Outcome, op.Swapped = load.OK, !op.Swapped
		case op.Kind == load.Delete:
			op.Found = !op.Found
		default:
			op.Call = op.Return
		}
	}
	for i := 0; seed%3 == 0 && i < len(ops); i++ { // a coarse clock
		if ops[i].Call /= 3; ops[i].Return != load.Forever {
			ops[i].Return /= 3
		}
	}
	ops = withoutFailed(ops)
	sortByReturn(ops)
	return ops
}

// A sweep errs only in the direction of its precision, and not at all if it says that it is exact.
func TestSweep_AgreesWithPorcupine(t *testing.T) {
	const histories = 6000
	sound, inexact := 0, 0
	for seed := range uint64(histories) {
		ops := smallRegister(seed)
		line, want := timelineOf(recorded(ops)), oracle(ops)
		for _, p := range []precision{
			{width: 1, ways: 1},
			{width: 1, ways: 1, lenient: true},
			{width: 2, ways: 2},
			{width: 2, ways: 2, lenient: true},
			{width: 8, ways: 8, thrifty: true},
			{width: 1000, ways: 1000},
		} {
			w := newSweep(line, p, never)
			if got := w.explains(len(line.answered)); got != want && (w.exact() || got != p.lenient) || p.width == 1000 && !w.exact() {
				t.Fatalf("seed %d, %+v: linearizable is %v (exact: %v), but porcupine says %v:\n%s", seed, p, got, w.exact(), want, lines(ops))
			}
			if !w.exact() {
				inexact++
			}
		}
		if want {
			sound++
		}
	}
	if sound < histories/4 || sound > histories*3/4 || inexact < histories/4 {
		t.Errorf("%d histories were linearizable, and %d sweeps inexact", sound, inexact)
	}
}

// upTo returns the history up to a response. Updates that are still running may take effect, but only as their response says.
func upTo(ops []load.Operation, n int) []load.Operation {
	known := slices.Clone(ops[:n+1])
	for _, op := range ops[n+1:] {
		if op.Call <= ops[n].Return && (op.Outcome == load.Unknown || op.Kind == load.Put || op.Swapped || op.Kind == load.Delete && op.Found) {
			op.Outcome, op.Return = load.Unknown, load.Forever
			known = append(known, op)
		}
	}
	return known
}

func TestSweep_ExplainsTheFirstWrongResponse(t *testing.T) {
	for seed := range checktest.Seeds(1500) {
		ops := smallRegister(seed)
		if uniqueValues(recorded(ops)) || oracle(ops) {
			continue
		}
		f := Check().Judge(t.Context(), &check.Run{History: ops})
		if f.Verdict != check.Fail {
			t.Fatalf("seed %d: %s\n%s", seed, checktest.Show(f), lines(ops))
		}
		n := slices.IndexFunc(ops, func(op load.Operation) bool { return op.ID == f.Operations[0] })
		if oracle(upTo(ops, n)) || n > 0 && !oracle(upTo(ops, n-1)) {
			t.Fatalf("seed %d: it is not the first wrong response: %s\n%s", seed, checktest.Show(f), lines(ops))
		}
		var want []string
		for value := 0; value < 4 && ops[n].Kind == load.Get; value++ {
			if ops[n].Output, ops[n].Found = strconv.Itoa(value), true; oracle(upTo(ops, n)) {
				want = append(want, strconv.Quote(ops[n].Output))
			}
		}
		if !slices.Equal(f.Allowed, want) {
			t.Fatalf("seed %d: want the values %v: %s\n%s", seed, want, checktest.Show(f), lines(ops))
		}
	}
}

// Otherwise an excerpt would prove nothing.
func TestExcerpt_OfALinearizableHistoryIsLinearizable(t *testing.T) {
	for seed := range checktest.Seeds(1000) {
		ops := smallRegister(seed)
		line := timelineOf(recorded(ops))
		if last := len(line.answered) - 1; oracle(ops) {
			for first := 0; first <= last; first++ {
				wrong := first + int(seed)%(last+1-first)
				if !newSweep(line.excerpt(first, wrong), precision{width: 1000, ways: 1000}, never).explains(wrong + 1 - first) {
					t.Fatalf("seed %d: the responses %d to %d are not linearizable:\n%s", seed, first, wrong, lines(ops))
				}
			}
		}
	}
}

func TestCheckOf_DecidesJepsensRegisters(t *testing.T) {
	for _, c := range []lineartest.Config{
		{Operations: 300, TimeOuts: 0.15},
		{Operations: 5000},
		{Operations: 5000, TimeOuts: 0.01},
		{Operations: 5000, TimeOuts: 0.2},
		{Operations: 5000, TimeOuts: 0.05, PerKey: 100},
		{Operations: 2000, TimeOuts: 0.05, Values: 100},
		{Operations: 1000, TimeOuts: 0.02, Clients: 30},
	} {
		if f := CheckOf(recorded(slices.Collect(lineartest.Operations(c)))).Judge(t.Context(), &check.Run{}); f.Verdict != check.Pass {
			t.Errorf("%+v: %s", c, checktest.Show(f))
		}
		c.Stale = true
		f := CheckOf(recorded(slices.Collect(lineartest.Operations(c)))).Judge(t.Context(), &check.Run{})
		if f.Verdict != check.Fail || !strings.Contains(f.Summary, "-> absent") || len(f.Operations) < 2 || len(f.Operations) > 3 || len(f.Allowed) == 0 {
			t.Errorf("%+v: want the read and what shows that the key had a value: %s", c, checktest.Show(f))
		}
	}
}

// sequence returns operations on one key that do not overlap: "w1" writes 1, "r1" reads it, and "?1" is a write of unknown outcome.
func sequence(key, text string) (ops []load.Operation) {
	for i, word := range strings.Fields(text) {
		op := checktest.Wrote(checktest.OK(1000+i, "c", load.Put, key, float64(i), float64(i)+0.5), word[1:], 0, 0)
		switch word[0] {
		case 'r':
			op.Kind, op.Input, op.Output, op.Found = load.Get, "", op.Input, true
		case '?':
			op.Outcome, op.Return = load.Unknown, load.Forever
		}
		ops = append(ops, op)
	}
	return ops
}

func TestLinearizability_AWriteThatTimedOutTakesEffectOnce(t *testing.T) {
	f := Check().Judge(t.Context(), &check.Run{History: sequence("k", "w2 w2 ?1 w2 r1 w2 r2 r1 r1")})
	if f.Verdict != check.Fail || f.Operations[0] != 1007 || !slices.Contains(f.Operations, 1002) || !slices.Contains(f.Operations, 1004) {
		t.Errorf("want the second read of 1, with the first and the write: %v: %s", f.Operations, checktest.Show(f))
	}
}

// More states differ in the writes that they have used than there are bits for them.
func TestSweep_ManyWaysToUseSpares(t *testing.T) {
	var ops []load.Operation
	add := func(op load.Operation) {
		op.ID, op.Call = len(ops)+1, int64(2*len(ops))
		if op.Return = op.Call + 1; op.Outcome == load.Unknown {
			op.Return = load.Forever
		}
		ops = append(ops, op)
	}
	for i := range 100 { // either of two writes explains each refusal
		add(load.Operation{Kind: load.Put, Input: "x", Outcome: load.OK})
		add(load.Operation{Kind: load.Put, Input: fmt.Sprint("a", i), Outcome: load.Unknown})
		add(load.Operation{Kind: load.Put, Input: fmt.Sprint("b", i), Outcome: load.Unknown})
		add(load.Operation{Kind: load.CAS, ExpectValue: "x", Input: "y", Outcome: load.OK})
	}
	add(load.Operation{Kind: load.Get, Output: "a0", Found: true, Outcome: load.OK})
	line := timelineOf(recorded(ops))
	if w := newSweep(line, precision{width: 4, ways: 4, lenient: true}, never); !w.explains(len(line.answered)) || w.exact() {
		t.Errorf("a lenient sweep ended at response %d, exact: %v", w.ended, w.exact())
	}
	for range 101 {
		add(load.Operation{Kind: load.Put, Input: "x", Outcome: load.OK})
		add(load.Operation{Kind: load.CAS, ExpectValue: "x", Input: "y", Outcome: load.OK})
	}
	line = timelineOf(recorded(ops))
	if w := newSweep(line, precision{width: 4, ways: 4}, never); w.explains(len(line.answered)) {
		t.Error("200 writes explain 201 refusals")
	}
}

func TestLinearizability_MoreOperationsAtOnceThanSlots(t *testing.T) {
	for value, want := range map[string]check.Verdict{"1": check.Pass, "9": check.Fail} {
		var ops []load.Operation
		for i := range 100 {
			ops = append(ops, checktest.Wrote(checktest.OK(i+1, fmt.Sprint("c", i), load.Put, "k", 0, 1), strconv.Itoa(i%2), 0, 0))
		}
		read := checktest.OK(101, "c", load.Get, "k", 2, 3)
		read.Output, read.Found = value, true
		if f := Check().Judge(t.Context(), &check.Run{History: append(ops, read)}); f.Verdict != want {
			t.Errorf("a read of %s: %s", value, checktest.Show(f))
		}
	}
}

func TestLinearizability_AHardKeyHidesNoFailure(t *testing.T) {
	register := sequence("long", strings.Repeat("w3 ", 50)+"w4 r3")
	appends := sequence("long", strings.Repeat("w3 ", 50)+"r3") // only porcupine decides them
	for i := range 50 {
		appends[i].Kind = load.Append
	}
	for limit, easy := range map[time.Duration][]load.Operation{time.Nanosecond: register, 16 * time.Second: appends} {
		f := Check().Judge(t.Context(), &check.Run{History: append(endlessSearch(), easy...), Limits: check.Limits{Time: limit}})
		if f.Verdict != check.Fail || len(f.Operations) == 0 || f.Operations[0] != easy[len(easy)-1].ID {
			t.Errorf("within %v: %s", limit, checktest.Show(f))
		}
	}
}
