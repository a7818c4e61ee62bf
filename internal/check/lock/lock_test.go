package lock

import (
	"math/rand/v2"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/pkg/harness/load"
)

func TestFencing(t *testing.T) {
	acquire := func(token string, from, to float64) load.Operation {
		op := checktest.OK(1, "a", load.Acquire, "k", from, to)
		op.Input, op.Output = "2000", token
		return op
	}
	release := func(token string, from float64) load.Operation {
		op := checktest.OK(2, "a", load.Release, "k", from, from)
		op.Input, op.Outcome, op.Return = token, load.Unknown, load.Forever
		return op
	}
	type ops = []load.Operation
	first := acquire("5", 10, 10.1)
	jump := []check.Fault{{Kind: check.FaultClock, From: first.Return}}
	drift := func(rate float64, to int64) []check.Fault {
		return []check.Fault{{Kind: check.FaultDrift, Rate: rate, To: to}}
	}
	excused := &check.Run{History: ops{first, acquire("6", 11, 11.1)}, Faults: jump, Promises: []string{check.PromiseWallClockLeases}}
	if f := Fencing().Judge(t.Context(), excused); f.Verdict != check.Pass || f.Notes != nil {
		t.Errorf("with %s: %s", check.PromiseWallClockLeases, checktest.Show(f))
	}
	excused.Promises, excused.Nodes = nil, []string{"n1"}
	if f := Fencing().Judge(t.Context(), excused); f.Verdict != check.Pass || len(f.Notes) != 1 {
		t.Errorf("without a promise: %s, with the notes %q", checktest.Show(f), f.Notes)
	}
	excused.History = ops{acquire("5", 20, 20.1), acquire("6", 21, 21.1)}
	if f := Fencing().Judge(t.Context(), excused); f.Verdict != check.Fail {
		t.Errorf("long after the jump of the only clock: %s", checktest.Show(f))
	}
	excused.Faults = []check.Fault{{Kind: check.FaultDrift, Rate: 1.1}}
	if f := Fencing().Judge(t.Context(), excused); f.Verdict != check.Fail {
		t.Errorf("while the only clock is a little fast: %s", checktest.Show(f))
	}
	for name, tc := range map[string]struct {
		history ops
		faults  []check.Fault
		want    string
	}{
		"shared token":      {ops{first, acquire("5", 20, 21)}, nil, "the same token"},
		"fallen token":      {ops{first, acquire("4", 20, 21)}, nil, "the higher token 5"},
		"late answer":       {ops{first, acquire("4", 7, 10.2)}, nil, "pass"},
		"two holders":       {ops{first, acquire("6", 11, 11.1)}, nil, "had not released it"},
		"released later":    {ops{first, acquire("6", 11, 11.1), release("5", 11.2)}, nil, "had not released it"},
		"released":          {ops{first, acquire("6", 11, 11.1), release("5", 11.05)}, nil, "pass"},
		"lease has run out": {ops{first, acquire("6", 11, 12)}, nil, "pass"},
		"clock jumped":      {ops{first, acquire("6", 11, 11.1)}, jump, "a wall clock jumped"},
		"fast clock":        {ops{first, acquire("6", 11, 11.1)}, drift(2, 0), "pass"},
		"not so fast":       {ops{first, acquire("6", 11, 11.1)}, drift(1.2, 0), "had not released it"},
		"fast before":       {ops{first, acquire("6", 11, 11.1)}, drift(2, first.Call), "had not released it"},
		"slow clock":        {ops{first, acquire("6", 11, 12)}, drift(0.5, 0), "pass"},
		"one grant":         {ops{first, acquire("", 11, 11.1)}, nil, "unknown"},
		"no number":         {ops{first, acquire("x", 20, 21)}, nil, "unknown"},
	} {
		f := Fencing().Judge(t.Context(), &check.Run{History: tc.history, Faults: tc.faults, Promises: []string{check.PromiseMonotonicLeases}})
		if string(f.Verdict) != tc.want && (f.Verdict != check.Fail || !strings.Contains(f.Summary, tc.want)) {
			t.Errorf("%s: %s", name, checktest.Show(f))
		}
	}
}

// TestCheck_SoundLock: requests and answers can take longer than a lease.
func TestCheck_SoundLock(t *testing.T) {
	const lease = 20
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 0))
		delay := func() int64 { return r.Int64N([]int64{3, 3, 3, 50}[r.IntN(4)]) }
		var grants []Grant
		for now := int64(0); len(grants) < 100; {
			g := Grant{Token: uint64(len(grants)), Call: now - delay(), Return: now + delay()}
			release := g.Return + delay()
			g.Until, now = min(release, g.Call+lease), min(release+delay(), now+lease)+1
			grants = append(grants, g)
		}
		if violations := Check(grants); len(violations) > 0 {
			t.Fatalf("seed %d: %+v", seed, violations)
		}
	}
}
