package logs

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

func send(message, offset int) load.Operation {
	return load.Operation{Kind: load.Send, Key: "k", Input: strconv.Itoa(message), Output: strconv.Itoa(offset)}
}

func poll(from int64, pairs ...[2]int64) load.Operation {
	return load.Operation{Kind: load.Poll, Input: load.LogText(load.Offsets{"k": from}), Output: load.LogText(load.Polled{"k": pairs})}
}

func listed(offset int64) load.Operation {
	return load.Operation{Kind: load.Assign, Output: load.LogText(load.Offsets{"k": offset})}
}

func ended(op load.Operation, outcome load.Outcome) load.Operation {
	op.Outcome = outcome
	return op
}

func final(op load.Operation) load.Operation {
	op.Final = true
	return op
}

func judge(history []load.Operation) check.Finding {
	for i := range history {
		op := &history[i]
		op.ID, op.Client, op.Call, op.Return, op.Attempts = i+1, "c1.1", int64(2*i+1), int64(2*i+2), []load.Attempt{{Node: "n0"}}
		if op.Outcome == "" {
			op.Outcome = load.OK
		}
	}
	return Check().Judge(context.Background(), &check.Run{History: history})
}

func TestCheck(t *testing.T) {
	type pair = [2]int64
	for want, history := range map[string][]load.Operation{
		"pass: all 2":                         {send(7, 0), send(8, 5), poll(0, pair{0, 7}), poll(1), listed(1), poll(1, pair{5, 8}), poll(0, pair{5, 8})},
		"pass: all 1":                         {send(7, 0), ended(send(8, 0), load.Unknown), ended(send(9, 0), load.Unknown), poll(0, pair{0, 7}, pair{1, 9})},
		"fail: where n0 has the message 7":    {send(7, 0), send(8, 0), poll(0, pair{0, 7}, pair{0, 8})},
		"fail: but n0 has it at offset 0":     {send(7, 0), poll(0, pair{0, 7}, pair{1, 7})},
		"fail: to which no client has sent":   {send(7, 0), poll(0, pair{0, 7}, pair{1, 9})},
		"fail: although n0 had refused":       {ended(send(7, 0), load.Failed), poll(0, pair{0, 7})},
		"fail: skipped offset 1":              {send(7, 0), send(8, 1), send(9, 2), poll(0, pair{0, 7}, pair{2, 9}), poll(1, pair{1, 8})},
		"fail: skipped offset 2":              {send(7, 2), send(8, 3), poll(1, pair{3, 8}), poll(0, pair{2, 7})},
		"fail: went back to offset 0":         {send(7, 0), poll(1, pair{0, 7})},
		"fail: went back to offset 1":         {send(7, 1), send(8, 2), poll(0, pair{2, 8}, pair{1, 7})},
		"fail: previous message has offset 4": {send(7, 4), send(8, 3), poll(0, pair{3, 8}, pair{4, 7})},
		"fail: no client has committed":       {send(7, 0), send(8, 1), listed(1), final(poll(0, pair{0, 7}, pair{1, 8}))},
		"fail: but no poll has returned it":   {send(7, 0), send(8, 1), poll(0, pair{1, 8})},
	} {
		verdict, words, _ := strings.Cut(want, ": ")
		if f := judge(append(history, final(listed(0)))); string(f.Verdict) != verdict || !strings.Contains(f.Summary, words) {
			t.Errorf("%s: %s, want %s", f.Verdict, f.Summary, want)
		}
	}
	if f := judge([]load.Operation{send(7, 0), final(poll(0))}); f.Verdict != check.Unknown {
		t.Errorf("before the final reads have ended: %s: %s", f.Verdict, f.Summary)
	}
}

// A log with gaps, whose polls are old and short and whose sends may have no answer, passes.
func TestCheck_SoundLog(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pairs, history := [][2]int64{{3, 0}}, []load.Operation{send(0, 3)}
		for message := range rapid.IntRange(0, 30).Draw(t, "sends") {
			offset := pairs[len(pairs)-1][0] + rapid.Int64Range(1, 3).Draw(t, "gap")
			outcome := rapid.SampledFrom([]load.Outcome{load.OK, load.Unknown, load.Failed}).Draw(t, "outcome")
			history = append(history, ended(send(message+1, int(offset)), outcome))
			if outcome == load.OK || outcome == load.Unknown && rapid.Bool().Draw(t, "applied") {
				pairs = append(pairs, [2]int64{offset, int64(message + 1)})
			}
			from := rapid.IntRange(0, len(pairs)-1).Draw(t, "from")
			to := rapid.IntRange(from+1, len(pairs)).Draw(t, "to")
			history = append(history, poll(pairs[from][0], pairs[from:to]...), listed(pairs[to-1][0]+1))
		}
		if f := judge(append(history, final(poll(0, pairs...)), final(listed(0)))); f.Verdict != check.Pass {
			t.Fatalf("%s: %s", f.Verdict, f.Summary)
		}
	})
}
