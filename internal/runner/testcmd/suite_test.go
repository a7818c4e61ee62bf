package testcmd

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/runfolder"
)

func suiteBed(t *testing.T, suite string) *bed {
	b := newBed(t, time.Minute, "finally_x", "true")
	b.o.Suite, b.o.SuiteDir = suite, t.TempDir()
	return b
}

func TestSuite_MustPassTwice(t *testing.T) {
	for suite, want := range map[string]string{"echo not ok 1 - pay; false": "it did not: pay failed", "mkdir alice": "only the first"} {
		if err := suiteBed(t, suite).TrySuite(t.Context(), time.Minute); !IsUnfitSuite(err) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", suite, err)
		}
	}
}

func TestSuite_GetsASecondTryAfterTheFaults(t *testing.T) {
	for suite, want := range map[string]runfolder.Outcome{"! mkdir tried": runfolder.Succeeded, "false": runfolder.Failed} {
		b := suiteBed(t, suite)
		b.Finish(t.Context())
		if all := b.recorded().Executions; len(all) != 3 || all[0].Outcome != runfolder.Tolerated || all[1].Outcome != want {
			t.Errorf("%s: %+v", suite, all)
		}
	}
}

func TestFailedTests(t *testing.T) {
	for line, want := range map[string]string{
		"\x1b[31mFAILED\x1b[0m e2e/a.py::test_pay[a b] - assert 1 == 2": "e2e/a.py::test_pay[a b]",
		"FAIL: test_pay (a.Shop.test_pay)":                              "test_pay",
		"    --- FAIL: TestPay/twice (0.01s)":                           "TestPay/twice",
		"not ok 3 - pays # TODO":                                        "",
		"  ● shop › pays":                                               "shop › pays",
		"  ✕ pays (3 ms)":                                               "pays",
		"✖ failing tests:":                                              "",
		"[ERROR] a.Shop.pays -- Time elapsed: 0.1 s <<< FAILURE!":       "a.Shop.pays",
		"Shop > pays() FAILED":                                          "Shop > pays()",
		"test shop::pays ... FAILED":                                    "shop::pays",
		"ERROR cannot connect":                                          "",
	} {
		if got := strings.TrimSuffix(failedTests([]string{line, line}), " failed"); got != want {
			t.Errorf("%s: %q", line, got)
		}
	}
}
