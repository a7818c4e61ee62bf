package crash

import (
	"cmp"
	"strings"
	"testing"

	"whitewater/internal/base/secret"
)

func TestAboveHint_FindsTheError(t *testing.T) {
	const (
		prefix     = "2027-01-02 10:00:00.123 UTC [71] "
		running    = "\n\tIs the server running on that host and accepting TCP/IP connections?"
		background = "\n(Background on this error at: https://sqlalche.me/e/20/e3q8)"
		traceback  = "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\n    connect()\n"
	)
	for _, c := range []struct{ above, cause, below string }{
		{"", "ERROR:  deadlock detected", "\nDETAIL:  Process 7 waits for ShareLock.\nHINT:  See server log for query details."},
		{"", "function f() does not exist", "\nLINE 1: SELECT f()\n               ^\nHINT:  No function matches the given name."},
		{"", prefix + "ERROR:  cannot drop table a", "\n" + prefix + "HINT:  Use DROP ... CASCADE.\n" + prefix + "STATEMENT:  DROP\n\tTABLE a"},
		{"", `psql: error: connection to server at "db", port 5432 failed: Connection refused`, running},
		{"", "server closed the connection unexpectedly", "\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request."},
		{traceback, "sqlalchemy.exc.OperationalError: (psycopg2.OperationalError) Connection refused", running + "\n" + background},
		{"", "(psycopg2.OperationalError) SSL SYSCALL error: EOF detected", "\n\n[SQL: SELECT a \nFROM t]\n[parameters: {'a': [1]}]" + background},
		{"", "(sqlite3.OperationalError) database is locked", "\n[SQL: DELETE FROM t]" + background},
		{"", "Error: connect ECONNREFUSED", "\n    at f (/a.js:1:2)\n\nNode.js v22.1.0"},
		{"", "sort: option requires an argument -- 'k'", "\nTry 'sort --help' for more information."},
		{"", "error: unexpected argument '-x' found", "\n\nUsage: q [OPTIONS]\n\nFor more information, try '--help'."},
		{"", "flag provided but not defined: -x", "\nUsage of q:\n  -port int\n    \twhere to listen"},
	} {
		lines := strings.Split("starting\n"+c.above+c.cause+c.below, "\n")
		last := LastMessage(lines)
		if got := cmp.Or(AboveHint(lines, last), last); got != c.cause {
			t.Errorf("the last message is %q, want %q", got, c.cause)
		}
		if got := WithCause(lines, CauseLine(lines)); !strings.HasPrefix(got, c.cause) {
			t.Errorf("the quote is %q, want %q", got, c.cause)
		}
	}
}

func TestAboveHint_TakesNothingElseForAHint(t *testing.T) {
	for _, output := range []string{
		"",
		"HINT:  alone",
		"ERROR:  old\nHINT:  wait\nbye",
		"starting\nusage: q FILE",
		"INFO: listening\nSee https://example.com",
		"Error: bad\n\nCaused by:\n    the disk is full.",
		"startup failed\n  error: no such file",
		"open orders\n  o1\n  o2",
		"error: old\n[SQL: SELECT 1]\nstopped workers [1, 2]",
	} {
		lines := strings.Split(output, "\n")
		if got := AboveHint(lines, LastMessage(lines)); got != "" {
			t.Errorf("%q has the error %q", output, got)
		}
	}
}

func TestWithCause_KeepsAReasonThatLooksLikeAHint(t *testing.T) {
	lines := []string{"fail: App.Worker[0]", "      The disk is full."}
	if got := WithCause(lines, LastMessage(lines)); !strings.HasSuffix(got, "The disk is full.") {
		t.Errorf("the quote is %q", got)
	}
}

func TestWithCause_MarksACutSoThatSecretsAreHidden(t *testing.T) {
	password := strings.Repeat("s3cret", 40)
	for _, cause := range []string{"ERROR:  bad login with " + password, "ERROR:  " + strings.Repeat("bad login ", 40)} {
		quote := WithCause([]string{cause, "HINT:  wait"}, "HINT:  wait")
		if !strings.HasSuffix(quote, "… … HINT:  wait") || strings.Count(quote, " …") != 1 {
			t.Errorf("the quote is %q", quote)
		}
		if hidden := secret.New(map[string]string{"DB_PASSWORD": password}).Hide(quote); strings.Contains(hidden, "s3cret") {
			t.Errorf("the secret shows in %q", hidden)
		}
	}
}
