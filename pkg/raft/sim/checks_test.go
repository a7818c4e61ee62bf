package sim

import (
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// breach is one way to break a promise.
type breach struct {
	check string
	how   string
	run   func(*testing.T) *Failure
	says  []string // parts of the message
}

// breaches returns all of them: by nodes and their messages, by disks, by services, and those that show only at the end.
func breaches() []breach {
	return slices.Concat(
		figureBreaches(), promiseBreaches(), replyBreaches(), diskBreaches(), serviceBreaches(), sessionBreaches(), endBreaches(),
		historyBreaches(),
	)
}

// TestChecks_Fail: each breach fails its check. The message names the node, the term and the index.
func TestChecks_Fail(t *testing.T) {
	for _, b := range breaches() {
		t.Run(b.check+"/"+b.how, func(t *testing.T) {
			f := b.run(t)
			if f == nil {
				t.Fatal("no check failed")
			}
			t.Logf("%v: %s", f.At, f.Message)
			if f.Check != b.check {
				t.Errorf("%s failed, want %s", f.Check, b.check)
			}
			for _, part := range b.says {
				if !strings.Contains(f.Message, part) {
					t.Errorf("the message lacks %q", part)
				}
			}
		})
	}
}

// TestChecks_All: each check in the list has a breach that fails it, and each breach names a check in the list.
func TestChecks_All(t *testing.T) {
	var listed, seen []string
	for _, c := range Checks {
		if slices.Contains(listed, c.Name) {
			t.Errorf("%s is listed twice", c.Name)
		}
		if c.Says == "" || c.When == "" {
			t.Errorf("%s lacks Says or When", c.Name)
		}
		listed = append(listed, c.Name)
	}
	for _, b := range breaches() {
		seen = append(seen, b.check)
		if !slices.Contains(listed, b.check) {
			t.Errorf("%s is not among the Checks", b.check)
		}
	}
	for _, name := range listed {
		if !slices.Contains(seen, name) {
			t.Errorf("%s has no breach", name)
		}
	}
}

// TestPanicCheck: a panic or an error of a node fails the check whose name it begins with.
func TestPanicCheck(t *testing.T) {
	for text, want := range map[string]string{
		"StateMachineSafety: applied 3 after 4": StateMachineSafety,
		"LogMatching: 1.3 follows 2.2":          LogMatching,
		"LogMatching":                           NoPanic,
		"progress of n2: match 4, next 4":       NoPanic,
		"index out of range":                    NoPanic,
		"":                                      NoPanic,
	} {
		if got := panicCheck(text); got != want {
			t.Errorf("%q is %s, want %s", text, got, want)
		}
	}
}

// TestChecks_LateVotes: a leader of an earlier term may lack entries that a later term committed. Late votes can elect one,
// and only leaders of later terms must have these entries (§5.4.3).
func TestChecks_LateVotes(t *testing.T) {
	r := stage(t, quiet(), 4*time.Second)
	last := protocol.Index(len(r.oracle.committed)) + 1
	r.oracle.committed = append(r.oracle.committed, protocol.Entry{Index: last, Term: 12})
	r.oracle.commitTerms = append(r.oracle.commitTerms, 12)
	r.oracle.leaderElected(r.servers[1], 11)
	if r.failure != nil {
		t.Errorf("%+v", r.failure)
	}
	r.oracle.leaderElected(r.servers[1], 13)
	if r.failure == nil || r.failure.Check != LeaderCompleteness {
		t.Errorf("%+v", r.failure)
	}
}
