package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

func TestJudgeBusyLog_FailsAboveABound(t *testing.T) {
	for name, c := range map[string]struct {
		repeats, skips int
		ok             bool
		want           string
	}{
		"never":            {0, 0, true, "tests: 1 passed"},
		"at both bounds":   {2, 1, true, "blamed for 2 repeats and 1 missing results"},
		"too many repeats": {3, 0, false, "FAIL it blamed a busy host for 3 repeats and 0 missing results, and may for 2 and 1"},
		"too many skips":   {0, 2, false, "FAIL it blamed a busy host for 0 repeats and 2 missing results"},
	} {
		log := filepath.Join(t.TempDir(), "log")
		if err := os.WriteFile(log, nil, 0o644); err != nil {
			t.Fatal(err)
		}
		t.Setenv(cmdtest.BusyLogVariable, log)
		for range c.repeats {
			cmdtest.RepeatOnBusyHost(t, "a reason\nof two lines")
		}
		for range c.skips {
			cmdtest.ExcuseOnBusyHost(t, "a reason")
		}
		var printed strings.Builder
		results := newTally(&printed)
		results.record(testID{"m", "TestA"}, result{outcome: passed})
		if err := (suite{name: "it", mostBusy: busyCount{repeats: 2, excuses: 1}}).judgeBusyLog(log, results); err != nil {
			t.Fatal(err)
		}
		if ok := results.summarize(); ok != c.ok || !strings.Contains(printed.String(), c.want) {
			t.Errorf("%s: success is %v, want %v and %q:\n%s", name, ok, c.ok, c.want, &printed)
		}
	}
}
