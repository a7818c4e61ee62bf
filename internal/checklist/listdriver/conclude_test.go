package listdriver

import "testing"

func TestConcludeRound(t *testing.T) {
	for name, c := range map[string]struct {
		facts roundFacts
		want  conclusion
	}{
		"a clean round":                     {roundFacts{checkpoint: checksPassed, hasActed: true}, roundPassed},
		"a wrong result spoils no pass":     {roundFacts{checkpoint: checksPassed, hasActed: true, hadWrongResult: true}, roundPassed},
		"a failed checkpoint":               {roundFacts{checkpoint: checksFailed, hasActed: true}, roundIsBisected},
		"a doubt of the system":             {roundFacts{checkpoint: systemInDoubt, hasActed: true}, roundIsBisected},
		"a doubt of the host":               {roundFacts{checkpoint: hostInDoubt, hasActed: true}, roundHasTrouble},
		"a failure before any fault":        {roundFacts{checkpoint: checksFailed}, roundHasTrouble},
		"no start":                          {roundFacts{checkpoint: failedToStart}, roundHasTrouble},
		"blind checks":                      {roundFacts{checkpoint: checksAreBlind, hasActed: true}, roundSaysNothing},
		"a fault that nobody asked for":     {roundFacts{checkpoint: checksFailed, hasActed: true, onlyWarns: true, isAlone: true}, roundOnlyWarns},
		"a failure beside a finding":        {roundFacts{checkpoint: checksFailed, hasActed: true, hadWrongResult: true, hasFinding: true}, roundIsSpoilt},
		"a failure beside a mere suspect":   {roundFacts{checkpoint: checksFailed, hasActed: true, hadWrongResult: true}, roundIsBisected},
		"a doubt beside a suspect":          {roundFacts{checkpoint: systemInDoubt, hasActed: true, hadWrongResult: true}, roundIsSpoilt},
		"a wrong result recurs":             {roundFacts{checkpoint: checksPassed, isAlone: true, isWrongAgain: true, isFirstConfirm: true}, roundConfirms},
		"it stays away once":                {roundFacts{checkpoint: checksPassed, isAlone: true, isFirstConfirm: true}, roundNeedsSecond},
		"it stays away twice":               {roundFacts{checkpoint: checksPassed, isAlone: true, hasActed: true}, roundPassed},
		"one test cannot confirm a failure": {roundFacts{checkpoint: checksFailed, hasActed: true, isAlone: true, isFirstConfirm: true, hadOneTest: true}, roundNeedsSecond},
		"damage recurs":                     {roundFacts{checkpoint: checksFailed, hasActed: true, isAlone: true}, roundConfirms},
		"damage before the suspect":         {roundFacts{checkpoint: checksFailed, isAlone: true}, roundHasTrouble},
	} {
		if got := concludeRound(c.facts); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestConcludeTry(t *testing.T) {
	for _, c := range []struct {
		facts tryFacts
		want  string
	}{
		{tryFacts{}, "survived"},
		{tryFacts{wasStuckBefore: true, isUndecided: true}, "suite-was-stuck"},
		{tryFacts{isUndecided: true, hitAnotherTest: true}, "suite-did-not-recover"},
		{tryFacts{hitAnotherTest: true, miss: &missFacts{}}, "hit-another-test"},
		{tryFacts{miss: &missFacts{isSeriesInOneTest: true, isOptional: true}}, "test-too-short"},
		{tryFacts{miss: &missFacts{isOptional: true, isShadowed: true}}, "no-chance"},
		{tryFacts{miss: &missFacts{isShadowed: true, stillComes: true}}, "shadowed"},
		{tryFacts{miss: &missFacts{notMade: "it had no effect"}}, "step-not-made"},
		{tryFacts{miss: &missFacts{stillComes: true}}, "request-too-rare"},
		{tryFacts{miss: &missFacts{}}, "request-stopped"},
	} {
		if got := concludeTry(c.facts).name; got != c.want {
			t.Errorf("%+v with %+v: %s, want %s", c.facts, c.facts.miss, got, c.want)
		}
	}
}
