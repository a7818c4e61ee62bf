package crash

import (
	"strings"
	"testing"
)

const corrupt = "the sequence is corrupt"

// Real runtimes have printed the files in testdata.
func TestOfExit_QuotesTheErrorAboveARealStack(t *testing.T) {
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
		if name != "erlang-boot" { // there an earlier error is the better reason
			lines = append([]string{"ConnectionError: an earlier one"}, lines...)
		}
		if c, _ := OfExit(lines); c.String() != want || c.Kind != Fatal || CauseLine(lines) != want {
			t.Errorf("%s: %+v, want %q", name, c, want)
		}
	}
}

func TestOfExit_QuotesTheErrorAboveAStack(t *testing.T) {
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
		if c, _ := OfExit(strings.Split("starting\n"+want+below, "\n")); c.Text != want {
			t.Errorf("%q, want %q", c.Text, want)
		}
	}
}

func TestOfExit_TakesNothingElseForAStack(t *testing.T) {
	for _, output := range []string{
		"",
		" at q.pl line 4.",
		"bad at q.pl line 2.",
		"bad\n at q.pl line 4.\nserving again",
		"open orders:\n  1: pending\n  at the depot",
		"order 17 was billed twice\nlooked at 200 orders\nexit status 1",
		"settings {\n  port: 80\n}",
	} {
		if c, found := OfExit(strings.Split(output, "\n")); found {
			t.Errorf("%q has the cause %+v", output, c)
		}
	}
}

func TestOfExit_FindsAnIndentedException(t *testing.T) {
	const output = "crit: Queue[0]\n      System.IO.IOException: gap\n         at Q.Load() in /q.cs:line 2"
	if c, _ := OfExit(strings.Split(output, "\n")); c.Text != "System.IO.IOException: gap" {
		t.Errorf("%+v", c)
	}
}
