package anomaly_test

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/linear"
	"whitewater/pkg/harness/load"
)

func TestOf_PutsAndAppends(t *testing.T) {
	for history, want := range map[string]string{ // = puts, + appends, ! is a refused append, ? reads
		"=a +b ?a ?ab":      check.KindStaleRead,
		"+a =b ?a +c ?bc":   check.KindStaleRead,
		"=a +b ?a +c ?ac":   check.KindLostWrite,
		"+a =b +c ?ac ?ac":  check.KindLostWrite,
		"=a +b ?abb":        check.KindAppliedTwice,
		"=a +b !c ?abc":     check.KindRefusedWrite,
		"=a +b ?ax":         check.KindUnwrittenValue,
		"=a +b ?a =c ?c":    "",
		"=a +b +c ?ac ?abc": "",
	} {
		run := &check.Run{}
		for i, word := range strings.Fields(history) {
			op := load.Operation{ID: i + 1, Key: "k", Kind: load.Append, Input: word[1:], Outcome: load.OK, Call: int64(2*i + 1), Return: int64(2*i + 2)}
			switch word[0] {
			case '=':
				op.Kind = load.Put
			case '!':
				op.Outcome = load.Failed
			case '?':
				op.Kind, op.Input, op.Output, op.Found = load.Get, "", word[1:], true
			}
			run.History = append(run.History, op)
		}
		if f := linear.Check().Judge(t.Context(), run); f.Verdict != check.Fail || f.Kind != want {
			t.Errorf("%s: %s, %q; want %q", history, f.Verdict, f.Kind, want)
		}
	}
}
