package crash

import (
	"strings"
	"testing"
)

const corrupt = "the sequence is corrupt"

// Real runtimes have printed the files in testdata.
func TestLastMessage_QuotesTheErrorAboveARealStack(t *testing.T) {
	for name, want := range map[string]string{
		"perl-croak":      "ERROR: " + corrupt + " at croak.pl line 2.",
		"perl-confess":    corrupt + " at confess.pl line 1.",
		"perl-use":        corrupt + " at Queue.pm line 1.",
		"node-string":     corrupt,
		"node-lines":      "Error: " + corrupt,
		"node-properties": "Error: " + corrupt,
		"node-file":       "[Error: ENOENT: no such file or directory, open 'sequence']",
		"node-object":     "{ reason: '" + corrupt + "', queue: 'orders-of-today', position: 123456789, expected: 123456788 }",
		"java-caught":     "Main$Corrupt: " + corrupt,
		"python-stack":    corrupt,
		"go-stack":        corrupt,
		"rust-backtrace":  "Error: " + corrupt,
		"erlang-script":   "escript: exception error: sequence_is_corrupt",
		"erlang-boot":     "init terminating in do_boot ({sequence_is_corrupt,[{erl_eval,do_apply,7,[{_},{_}]},{init,start_it,1,[]},{init,start_em,1,[]},{init,do_boot,3,[]}]})",
	} {
		lines, err := Tail("testdata/"+name+".txt", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := CauseLine(lines); got != want && name != "java-caught" { // there only the outer exception has the words of an error
			t.Errorf("%s: the cause is %q, want %q", name, got, want)
		}
		if name != "erlang-boot" { // there an earlier error is the better reason
			lines = append([]string{"ConnectionError: an earlier one"}, lines...)
		}
		if got := LastMessage(lines); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

func TestLastMessage_QuotesTheErrorAboveAStack(t *testing.T) {
	const deep = 2 * maxAftermath
	for want, below := range map[string]string{
		"q.rb:2:in 'load': bad (RuntimeError)": "\nsee the manual" + strings.Repeat("\n\tfrom q.rb:3:in 'run'", deep) + "\n\t ... 9 levels...",
		"PHP Fatal error:  Uncaught Exception: bad in /q.php:2": "\nStack trace:" + strings.Repeat("\n#0 /q.php(3): load()", deep) +
			"\n#1 {main}\n  thrown in /q.php on line 2",
		"Unhandled exception. System.Exception: bad": "\n ---> System.IO.IOException: gap\n   at Q.Load() in /q.cs:line 2\n" +
			"   --- End of inner exception stack trace ---\n--- End of stack trace from previous location ---\n   at Q.Main()",
		"Error when reading /key: eacces": "\nKernel pid terminated (application_controller)\n\nCrash dump is being written to: erl_crash.dump...done",
		"** (RuntimeError) bad":           "\n    (queue 0.1.0) lib/q.ex:2: Q.load/0\n    q.exs:3: (file)",
		"cannot load":                     "\nmain.load\n\t/q.go:2\nruntime.goexit\n\t/go/asm_amd64.s:1700\nexit status 1",
		"Error: bad":                      "\n\nCaused by:\n    a gap\n\nStack backtrace:\n   0: q::load\n             at ./src/main.rs:2:5\n   1: _start",
	} {
		if got := LastMessage(strings.Split("starting\n"+want+below, "\n")); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestLastMessage_TakesNothingElseForAStack(t *testing.T) {
	for _, output := range []string{
		"",
		" at q.pl line 4.",
		"bad at q.pl line 2.",
		"bad\n at q.pl line 4.\nserving again",
		"open orders:\n  1: pending\n  at the depot",
		"order 17 was billed twice\nlooked at 200 orders\nexit status 1",
		"settings {\n  port: 80\n}",
		"(node:7) Warning: old\n(Use `node --trace-warnings ...` to show where the warning was created)",
		"(node:7) DeprecationWarning: old\n(Use `node --trace-deprecation ...` to show where the warning was created)",
		"> mocha\n\n  1) keeps the order:\n     a gap\n      at Context.<anonymous> (test/q.js:3:5)",
	} {
		if text, at := aboveStack(strings.Split(output, "\n")); at >= 0 {
			t.Errorf("%q has the message %q", output, text)
		}
	}
}

func TestLastMessage_FindsAnIndentedException(t *testing.T) {
	const output = "crit: Queue[0]\n      System.IO.IOException: gap\n         at Q.Load() in /q.cs:line 2"
	if got := LastMessage(strings.Split(output, "\n")); got != "System.IO.IOException: gap" {
		t.Error(got)
	}
}

func TestLastMessage_FindsTheErrorInMochasReport(t *testing.T) {
	const want = "AssertionError [ERR_ASSERTION]: a gap"
	const output = "> mocha\n\n  1 failing\n\n  1) keeps the order:\n     " + want + "\n      + expected - actual\n\n      at Context.<anonymous> (test/q.js:3:5)"
	if got := LastMessage(strings.Split(output, "\n")); got != want {
		t.Error(got)
	}
}

// A cause would keep callers from quoting the other output.
func TestOfExit_TakesNoWarningAboveAStackForACause(t *testing.T) {
	if c, found := OfExit([]string{"an old option", " at q.pl line 4."}, []string{"cannot bind"}); found {
		t.Errorf("%+v", c)
	}
}

func TestCauseLine_PrefersAnErrorToAWarningAboveAStack(t *testing.T) {
	stack := strings.Repeat("\nmain.run\n\t/q.go:2", maxAftermath)
	for output, want := range map[string]string{
		"ERROR cannot connect\nWARN shutting down": "ERROR cannot connect",
		"ERROR cannot connect\nERROR cannot load":  "ERROR cannot load",
		"starting\nWARN shutting down":             "WARN shutting down",
	} {
		if got := CauseLine(strings.Split(output+stack, "\n")); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
