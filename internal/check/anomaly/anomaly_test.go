package anomaly_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/linear"
	"whitewater/pkg/harness/load"
)

type version struct {
	value    string // "": absent
	revision uint64
}

// store is one key on three nodes, with one bug. Its operations overlap, and some are refused, retried or never answered.
type store struct {
	*rand.Rand
	bug                string
	appends, revisions bool

	versions    []version // the last is the present one
	frozen      *version  // what n3 has, once it no longer follows
	index, term uint64
}

func (s *store) strikes(bug string, oneIn int) bool { return s.bug == bug && s.IntN(oneIn) == 0 }

func (s *store) back(n int) version { return s.versions[max(0, len(s.versions)-1-n)] }

func (s *store) write(op *load.Operation) {
	now := s.back(0)
	s.index++
	next := version{op.Input, s.index}
	switch op.Kind {
	case load.Append:
		next.value = now.value + op.Input
	case load.Delete:
		if op.Found, next = now.value != "", (version{}); !op.Found {
			op.Revision = 0
			return
		}
	case load.CAS:
		op.Swapped = s.revisions && op.Expect == now.revision || !s.revisions && op.ExpectValue == now.value || s.strikes("ignores conditions", 3)
		if !op.Swapped {
			op.Revision = now.revision
			return
		}
	}
	if op.Revision, op.Index, op.Term = s.index, s.index, s.term; !s.strikes("drops", 10) {
		s.versions = append(s.versions, next)
	}
}

func (s *store) read(op *load.Operation) {
	v := s.back(0)
	switch {
	case s.frozen != nil && check.LastNode(*op) == "n3":
		v = *s.frozen
	case !op.Final && s.strikes("lags", 6):
		v = s.back(1 + s.IntN(4))
	case v.value != "" && s.strikes("garbles", 10):
		v.value = "?" + v.value
	}
	op.Output, op.Found, op.Revision = v.value, v.value != "", v.revision
}

// send executes a write over a network that loses messages.
func (s *store) send(op *load.Operation) {
	switch unseen := *op; s.IntN(20) {
	case 0, 1:
		if op.Outcome = load.Failed; s.strikes("applies refused", 1) {
			s.write(&unseen)
		}
	case 2:
		if op.Outcome, op.Return = load.Unknown, load.Forever; s.IntN(2) == 0 {
			s.write(&unseen)
		}
	case 3, 4, 5:
		if op.Attempts = append([]load.Attempt{{Outcome: load.Unknown}}, op.Attempts...); s.strikes("repeats", 1) {
			s.write(&unseen)
		}
		fallthrough
	default:
		s.write(op)
	}
}

func (s *store) history() (ops []load.Operation) {
	const length = 60
	for i := 1; i <= length+3; i++ {
		kind := []load.Kind{load.Get, load.Get, load.Get, load.Get, load.Get, load.Put, load.Put, load.CAS, load.CAS, load.Delete}[s.IntN(10)]
		at, node := float64(10+i), s.IntN(3)
		if i > length {
			kind, at, node = load.Get, 10*at, i%3
		} else if s.appends && kind != load.Get {
			kind = load.Append
		}
		op := checktest.OK(i, fmt.Sprint("c", i), kind, "k", at-1.5*s.Float64(), at+1.5*s.Float64())
		op.Final, op.Attempts[0].Node = i > length, fmt.Sprint("n", node+1)
		if kind != load.Get && kind != load.Delete {
			op.Input = fmt.Sprintf("v%d;", i)
		}
		if known := s.back(s.IntN(2)); kind == load.CAS && s.revisions {
			op.Expect = known.revision
		} else if kind == load.CAS {
			op.ExpectValue = known.value
		}
		if !op.Final && s.strikes("rolls back", 20) {
			s.versions = s.versions[:max(1, len(s.versions)-1-s.IntN(4))]
			s.index, s.term = max(s.back(0).revision, s.index-min(s.index, s.Uint64N(5))), s.term+1
		}
		if s.frozen == nil && s.strikes("freezes", 20) {
			s.frozen = new(s.back(0))
		}
		if kind == load.Get {
			s.read(&op)
		} else {
			s.send(&op)
		}
		if !s.revisions {
			op.Revision, op.Index, op.Term = 0, 0, 0
		}
		ops = append(ops, op)
	}
	return ops
}

// TestOf_NamesTheBugOrNothing: a broken store never gets the name of another bug, and often that of its own.
func TestOf_NamesTheBugOrNothing(t *testing.T) {
	for bug, want := range map[string]string{
		"none": "", "ignores conditions": "", "lags": check.KindStaleRead, "drops": check.KindLostWrite, "rolls back": check.KindLostWrite,
		"repeats": check.KindAppliedTwice, "applies refused": check.KindRefusedWrite, "freezes": check.KindReplicasDiffer, "garbles": check.KindUnwrittenValue,
	} {
		failed, named := map[bool]int{}, map[bool]int{}
		for seed := range checktest.Seeds(400) {
			s := store{Rand: rand.New(rand.NewPCG(seed, 1)), bug: bug, appends: seed%3 == 0, revisions: seed%2 == 0, versions: []version{{}}, term: 1}
			run := &check.Run{History: s.history()}
			if seed%5 == 0 { // without final reads
				run.History = run.History[:len(run.History)-3]
			}
			if f := kv.Durability().Judge(t.Context(), run); f.Kind != "" && f.Kind != want {
				t.Errorf("%s, seed %d: durability says %s\n%s", bug, seed, f.Kind, checktest.Show(f))
			}
			f := linear.Check().Judge(t.Context(), run)
			if f.Verdict != check.Fail {
				continue
			}
			switch failed[s.appends]++; {
			case bug == "freezes" && f.Kind == check.KindStaleRead: // also true of a node that stays behind
			case bug == "none" || f.Kind != "" && f.Kind != want:
				t.Errorf("%s, seed %d: %s, because %s\n%s", bug, seed, f.Kind, f.Why, checktest.Show(f))
			case f.Kind == want:
				named[s.appends]++
			}
		}
		t.Logf("%s: named %d of %d registers, %d of %d lists", bug, named[false], failed[false], named[true], failed[true])
		if bug != "none" && (named[false] <= failed[false]/10 || named[true] < failed[true]*2/3) {
			t.Errorf("%s: too few failures have a name", bug)
		}
	}
}

func TestOf_AReadDatesAWriteWithoutAnAnswer(t *testing.T) {
	var run check.Run
	for i, value := range []string{"old", "old", "new", "old", "new"} {
		op := checktest.OK(i+1, fmt.Sprint("c", i), load.Get, "k", float64(1+2*i), float64(2+2*i))
		if i == 0 || i == 2 {
			op.Kind, op.Input = load.Put, value
		} else {
			op.Found, op.Output = true, value
		}
		run.History = append(run.History, op)
	}
	run.History[0].Outcome, run.History[0].Return = load.Unknown, load.Forever
	if f := linear.Check().Judge(t.Context(), &run); f.Kind != check.KindStaleRead {
		t.Errorf("kind %q\n%s", f.Kind, checktest.Show(f))
	}
}
