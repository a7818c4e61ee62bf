package queue

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/pkg/harness/load"
)

func operation(kind load.Kind, message string, outcome load.Outcome, from, to float64) load.Operation {
	op := checktest.OK(int(from), "a", kind, "", from, to)
	if op.Outcome, op.Attempts[0].Outcome = outcome, outcome; outcome == load.Unknown {
		op.Return = load.Forever
	}
	if kind == load.Enqueue {
		op.Input = message
	} else {
		op.Output = message
	}
	return op
}

func drained() load.Operation {
	op := operation(load.Dequeue, "", load.OK, 9000, 9001)
	op.Final = true
	return op
}

func TestDelivery(t *testing.T) {
	const ok, failed, unknown = load.OK, load.Failed, load.Unknown
	in := func(m string, o load.Outcome, at float64) load.Operation {
		return operation(load.Enqueue, m, o, at, at+1)
	}
	out := func(m string, o load.Outcome, at float64) load.Operation {
		return operation(load.Dequeue, m, o, at, at+1)
	}
	type ops = []load.Operation
	a, b, end, again := in("a", ok, 1), in("b", ok, 3), drained(), out("a", ok, 9)
	again.Replayed = true
	for name, tc := range map[string]struct {
		history       ops
		promise, want string
	}{
		"lost":                   {ops{a, end}, "", "never delivered"},
		"not drained":            {ops{a}, "", "unknown"},
		"not acknowledged":       {ops{a, in("b", unknown, 3), out("a", ok, 5), end}, "", "pass"},
		"taken blindly":          {ops{a, out("", unknown, 5), end}, "", "pass"},
		"more lost than blind":   {ops{a, b, out("", unknown, 5), end}, "", "can have taken only 1"},
		"taken in doubt":         {ops{a, out("a", unknown, 5), end}, "", "pass"},
		"another taken in doubt": {ops{a, b, out("a", unknown, 5), end}, "", "the message b"},
		"made up":                {ops{out("x", ok, 5), end}, "", "had not been sent"},
		"refused":                {ops{in("a", failed, 1), out("a", ok, 5), end}, "", "was refused"},
		"sent in doubt":          {ops{in("a", unknown, 1), b, out("b", ok, 5), out("a", ok, 7), end}, check.PromiseOrdered, "pass"},
		"twice":                  {ops{a, out("a", ok, 5), again, end}, check.PromiseExactlyOnce, "also received"},
		"twice, as promised":     {ops{a, out("a", ok, 5), again, end}, check.PromiseAtLeastOnce, "pass"},
		"again after doubt":      {ops{a, out("a", unknown, 5), again, end}, check.PromiseExactlyOnce, "pass"},
		"overtaken":              {ops{a, b, out("b", ok, 5), out("a", ok, 7), end}, check.PromiseOrdered, "delivered before it"},
		"no order promised":      {ops{a, b, out("b", ok, 5), out("a", ok, 7), end}, check.PromiseExactlyOnce, "pass"},
		"received together":      {ops{a, b, out("b", ok, 5), out("a", ok, 5.5), end}, check.PromiseOrdered, "pass"},
		"sent together":          {ops{a, in("b", ok, 1.5), out("b", ok, 5), out("a", ok, 7), end}, check.PromiseOrdered, "pass"},
		"redelivered":            {ops{a, b, out("b", ok, 5), again, end}, check.PromiseOrdered, "pass"},
		"consumer broke":         {ops{a, b, out("", failed, 3), out("b", ok, 5), out("a", ok, 7), end}, check.PromiseOrdered, "pass"},
		"consumer broke later":   {ops{a, b, out("b", ok, 5), out("a", ok, 7), out("", failed, 9), end}, check.PromiseOrdered, "delivered before it"},
	} {
		f := Delivery().Judge(t.Context(), &check.Run{History: tc.history, Promises: []string{tc.promise}})
		if string(f.Verdict) != tc.want && (f.Verdict != check.Fail || !strings.Contains(f.Summary, tc.want)) {
			t.Errorf("%s: %s", name, checktest.Show(f))
		}
	}
}

// TestDelivery_SoundQueue: answers get lost, and a message whose consumer has gone comes back at the end of the queue.
func TestDelivery_SoundQueue(t *testing.T) {
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 0))
		history := []load.Operation{drained()}
		var waiting []string
		for now := 10; now < 300 || len(waiting) > 0; now++ {
			kind, message, outcome, works := load.Dequeue, "", load.OK, true
			if r.IntN(30) == 0 {
				outcome, works = load.Unknown, r.IntN(2) == 0
			}
			if now < 300 && r.IntN(9) < 5 {
				if kind, message = load.Enqueue, strconv.Itoa(now); works {
					waiting = append(waiting, message)
				}
			} else if len(waiting) > 0 {
				if message, waiting = waiting[0], waiting[1:]; !works {
					waiting = append(slices.Clip(waiting), message)
				}
				if outcome == load.Unknown && r.IntN(2) == 0 {
					message = ""
				}
			}
			history = append(history, operation(kind, message, outcome, float64(now-r.IntN(4)), float64(now+r.IntN(4))))
		}
		run := &check.Run{History: history, Promises: []string{check.PromiseExactlyOnce, check.PromiseOrdered}}
		if f := Delivery().Judge(t.Context(), run); f.Verdict != check.Pass {
			t.Fatalf("seed %d: %s", seed, checktest.Show(f))
		}
	}
}
