package crash

import (
	"strings"
	"testing"
)

// Real runtimes have printed the files in testdata.
func TestExits_OfEachLanguage(t *testing.T) {
	const bug, failedCall, other = "a bug", "a failed call", "no crash"
	for name, want := range map[string]string{
		"go-nil": bug, "go-assert": bug, "go-net": failedCall, "go-logged": other,
		"rust-none": bug, "rust-assert": bug, "rust-net": failedCall,
		"python-type": bug, "python-assert": bug, "python-group": bug, "python-net": failedCall, "python-logged": other,
		"node-type": bug, "node-assert": bug, "node-net": failedCall, "node-fetch": other,
		"java-null": bug, "java-assert": bug, "java-net": failedCall,
		"ruby-nil": bug, "ruby-net": failedCall, "php-null": bug, "c-assert": bug, "shell-unset": bug,
	} {
		lines, err := Tail("testdata/"+name+".txt", 0)
		if err != nil {
			t.Fatal(err)
		}
		c, found := LastBug(lines)
		if !found {
			c, _ = OfExit(lines)
		}
		got := other
		if IsFailedCall(c.Text) {
			got = failedCall
		} else if c.Kind == Crash {
			got = bug
		}
		if got != want {
			t.Errorf("%s is %s, want %s: %+v", name, got, want, c)
		}
	}
}

func TestLastBug_IgnoresPythonsCleanUp(t *testing.T) {
	const trace, ignored = "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\n", "Exception ignored in: <function Pool.__del__>\n"
	for output, want := range map[string]bool{
		trace + "ConnectionError: gone\n" + ignored + trace + "AttributeError: x": false,
		trace + "TypeError: x\n" + ignored + trace + "OSError: closed":            true,
	} {
		if c, got := LastBug(strings.Split(output, "\n")); got != want {
			t.Errorf("%s: %+v", output, c)
		}
	}
}

func TestIsFailedCall(t *testing.T) {
	for text, want := range map[string]bool{
		"panic: EOF": true,
		"panic: save order: driver: bad connection":                        true,
		"panic: pq: the database system is shutting down":                  true,
		`panic: Exception (504) Reason: "channel/connection is not open"`:  true,
		"panic: context deadline exceeded":                                 true,
		"panic: invariant broken: paid twice after the request timed out":  false,
		"panic: send on closed channel":                                    false,
		"panic: tocommit(9) is out of range":                               false,
		"panic: the timeout of a lease is negative":                        false,
		"KeyError: 'connection lost'":                                      false,
		"==1==ERROR: AddressSanitizer: heap-use-after-free, after the EOF": false,
	} {
		if IsFailedCall(text) != want {
			t.Errorf("%s: want %v", text, want)
		}
	}
}
