package crash

import (
	"strings"
	"testing"
)

func TestCauseLine(t *testing.T) {
	longAgo := "error: the first try\n" + strings.Repeat("served\n", maxAftermath)
	for output, want := range map[string]string{
		"starting\nbye": "bye",
		longAgo + "bye": "bye",
		"[Warning] cannot set a limit\n[ERROR] unknown variable 'x=1'\n[ERROR] Aborting\n[Note] Shutdown complete": "[ERROR] unknown variable 'x=1'",
		"BOOT FAILED\n====\nError when reading /key: eacces\n  error: a detail\nA dump is being written...done":    "Error when reading /key: eacces",
		"opened /var/log/error.log\nlog_error=on\n0 failed\nbye":                                                   "bye",
		"Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nKeyError: 'x'\ncleaning up":            "KeyError: 'x'",
		"order 17 was billed twice\nlooked at 200 orders":                                                          "order 17 was billed twice",
		"sent twice: mail 1\nmail 2":                  "sent twice: mail 1, mail 2",
		"not shipped: o1\no2\no3\no4\no5":             "not shipped: o1, o2, o3, o4, …",
		"these are open:\n  o1: since 9\n  o2: today": "these are open: o1: since 9, o2: today",
		"database: shop\norder 7 is still open":       "order 7 is still open",
	} {
		if got := CauseLine(strings.Split(output, "\n")); got != want {
			t.Errorf("%q: got %q, want %q", output, got, want)
		}
	}
	if got := CauseLine(nil); got != "" {
		t.Errorf("no output: %q", got)
	}
}
