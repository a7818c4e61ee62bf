package trial_test

import (
	"errors"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/trial"
)

func TestSettle_Tries(t *testing.T) {
	for name, c := range map[string]struct {
		judgeable bool
		script    string
		want      check.Verdict
		try       int
	}{
		"caught at once":                             {true, "p", check.Pass, 1},
		"caught on the third try":                    {true, "nnp", check.Pass, 3},
		"not caught, although the run could show it": {true, "f", check.Fail, 1},
		"sound nodes on a busy machine":              {false, "sp", check.Pass, 2},
		"a machine that stays busy":                  {false, "sssss", check.Unknown, 5},
		"a fault without effect in a user's file":    {false, "n", check.Unknown, 1},
		"a misspelt method on a busy machine":        {true, "M", check.Unknown, 1},
		"never shown":                                {true, "nnnnn", check.Unknown, trial.DefaultTries},
		"the harness failed":                         {true, "nx", "", 2},
		"an interruption":                            {true, "i", check.Unknown, 1},
		"a longer watch":                             {false, "wf", check.Fail, 2},
		"a check that changes data":                  {false, "cp", check.Pass, 2},
		"a doubt that recurs":                        {true, "dd", check.Unknown, 1},
		"a doubt that was noise":                     {true, "dppp", check.Pass, 2},
		"a doubt in a later try":                     {true, "dppdd", check.Unknown, 2},
		"a doubt in the last try":                    {true, "nnnnd", check.Unknown, 5},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := newScripted(t, c.script).settle(specOf(t, "kill: n1"), triesOf(trial.DefaultTries, c.judgeable))
			if got.Result.Verdict != c.want || got.Spec.Try != c.try || errors.Is(err, errBroken) != (c.want == "") {
				t.Errorf("%q in try %d (%v), want %q in try %d", got.Result.Verdict, got.Spec.Try, err, c.want, c.try)
			}
		})
	}
}

func TestCase_KeepsSeedOnlyForALongerWatch(t *testing.T) {
	for letter, want := range map[byte]bool{'w': true, 'c': false, 's': false, 'n': false} {
		var c trial.Case
		c.Result = letters()[letter].Result
		if c.KeepsSeed() != want {
			t.Errorf("after %c, the next try keeps the seed: %v", letter, !want)
		}
	}
}
