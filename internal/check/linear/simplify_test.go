package linear

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/pkg/harness/load"
)

// Consul, for one, names a revision only in the answer to a read.
func TestSimplify_RevisionsOnlyFromReads(t *testing.T) {
	kinds := []load.Kind{load.Get, load.Put, load.CAS}
	for seed := range checktest.Seeds(3000) {
		r := rand.New(rand.NewPCG(seed, 0))
		ops := traffic{1 + r.IntN(3), 2 + r.IntN(8), kinds, true, 2}.history(r)
		for i := range ops {
			if ops[i].Kind != load.Get {
				ops[i].Revision = 0
			}
		}
		simple := porcupineOperations(simplify(slices.Clone(ops)))
		if !porcupine.CheckOperations(model(func() bool { return false }), simple) {
			t.Fatalf("seed %d: a sound history is not linearizable once simplified:\n%s", seed, lines(ops))
		}
		if f := Check().Judge(t.Context(), &check.Run{History: ops}); f.Verdict == check.Fail {
			t.Fatalf("seed %d: a sound history is accused: %s\n%s", seed, f.Summary, lines(ops))
		}
	}
}

// Other programs append tokens without a semicolon, or with several.
func TestSimplify_TokensOfAnyForm(t *testing.T) {
	for seed := range checktest.Seeds(600) {
		r := rand.New(rand.NewPCG(seed, 0))
		ops, separator := traffic{1 + r.IntN(3), 2 + r.IntN(8), kindSets()[0], false, 2}.history(r), []string{"", " ", ";x"}[seed%3]
		for range r.IntN(2) {
			doctor(r, ops)
		}
		for i := range ops {
			ops[i].Input, ops[i].Output = strings.ReplaceAll(ops[i].Input, ";", separator), strings.ReplaceAll(ops[i].Output, ";", separator)
		}
		if f := Check().Judge(t.Context(), &check.Run{History: ops}); (f.Verdict != check.Fail) != oracle(ops) {
			t.Fatalf("seed %d: %s: %s\n%s", seed, f.Verdict, f.Summary, lines(ops))
		}
	}
}

func TestSimplify_TokenThatEndsAnother(t *testing.T) {
	ops := []load.Operation{
		{ID: 1, Kind: load.Append, Input: "1;", Call: 1, Return: load.Forever, Outcome: load.Unknown},
		{ID: 2, Kind: load.Append, Input: "11;", Call: 2, Return: 3, Outcome: load.OK, Revision: 2},
		{ID: 3, Kind: load.Get, Output: "1;11;", Found: true, Call: 4, Return: 5, Outcome: load.OK, Revision: 2},
	}
	if f := Check().Judge(t.Context(), &check.Run{History: ops}); f.Verdict != check.Pass {
		t.Error(f.Summary)
	}
}
