package trap

import (
	"testing"
	"time"

	"whitewater/internal/network/request"
)

func moment(from, name string, reply bool) request.Moment {
	return request.Moment{Kind: request.Kind{From: from, To: "db", Name: name}, Reply: reply}
}

func armAll(t *Trap, rules ...Rule) *Set {
	for i := range rules {
		rules[i].From, rules[i].To = []string{"a", "b"}, []string{"db"}
	}
	return t.Arm(rules)
}

func TestRule_Fits(t *testing.T) {
	empty := moment("a", "GET", true)
	empty.Empty = true
	for _, c := range []struct {
		rule Rule
		m    request.Moment
		want bool
	}{
		{Rule{Name: "GET /users/{}"}, moment("a", "GET /users/alice", true), true},
		{Rule{Name: "GET /users/{}"}, moment("a", "GET /users/{}/cart", true), false},
		{Rule{Name: "COMMIT*"}, moment("a", "COMMIT after UPDATE t", true), true},
		{Rule{Name: "(query)"}, moment("a", "query", true), false},
		{Rule{}, moment("c", "GET", true), false},
		{Rule{}, moment("a", "GET", false), false},
		{Rule{Finds: Something}, empty, false},
		{Rule{Finds: Nothing}, empty, true},
	} {
		var trap Trap
		c.rule.Then = request.LoseReply
		if armAll(&trap, c.rule); trap.Offer(c.m) != nil != c.want {
			t.Errorf("%+v at %+v: want %v", c.rule, c.m, c.want)
		}
	}
}

func TestTrap_HitsTheRetriesOfOneCaller(t *testing.T) {
	var trap Trap
	set := armAll(&trap, Rule{Then: request.Lose, For: time.Hour})
	first := trap.Offer(moment("a", "SET", false))
	set.Close()
	if trap.Offer(moment("a", "SET", false)) != first || trap.Offer(moment("b", "SET", false)) != nil || trap.Offer(moment("a", "GET", false)) != nil {
		t.Error("only the same request of the same caller must be hit again")
	}
	if set.End(); trap.Offer(moment("a", "SET", false)) != nil || first.Hits() != 2 {
		t.Errorf("%d hits, or one after the end", first.Hits())
	}
}

func TestTrap_LeavesACallerAloneExceptAtANewRequest(t *testing.T) {
	var trap Trap
	trap.Offer(moment("a", "label", false))
	armAll(&trap, Rule{New: true, Then: request.Lose}, Rule{Then: request.Lose}, Rule{Then: request.Lose})
	first := trap.Offer(moment("a", "label", false))
	first.last.Add(int64(time.Hour)) // however slow this test is
	if first.Hit().Rule != 1 || trap.Offer(moment("a", "label", false)) != nil {
		t.Error("a known request counts as new, or is hit twice in a row")
	}
	if k := trap.Offer(moment("a", "refund", false)); k == nil || !k.New || trap.Offer(moment("b", "label", false)) == nil {
		t.Error("a new request or another caller was spared")
	}
}

func TestTrap_AKillOverlapsWithNothing(t *testing.T) {
	var trap Trap
	armAll(&trap, Rule{Then: request.Hold}, Rule{Then: request.KillCaller}, Rule{Then: request.Lose})
	hold := trap.Offer(moment("a", "one", false))
	if trap.Offer(moment("b", "two", true)) != nil {
		t.Fatal("a kill during a hold")
	}
	hold.End()
	kill := trap.Offer(moment("b", "two", true))
	if trap.Offer(moment("a", "three", false)) != nil {
		t.Error("a loss during a kill")
	}
	if kill.End(); trap.Offer(moment("a", "three", false)) == nil {
		t.Error("no loss after the kill")
	}
}

func TestStrike_LeavingAtOnceIsNoTimeout(t *testing.T) {
	for waited, want := range map[time.Duration]time.Duration{50 * time.Microsecond: 0, time.Second: time.Second} {
		var s Strike
		if s.gaveUp.Store(int64(waited)); s.Hit().GaveUp != want {
			t.Errorf("after %v: %v", waited, s.Hit().GaveUp)
		}
	}
}

// fixedAnswer implements [request.Answerer].
type fixedAnswer request.Refusal

func (a fixedAnswer) Answer(request.Action) request.Refusal { return request.Refusal(a) }

func TestRule_NeedsLock(t *testing.T) {
	for _, c := range []struct{ needs, lacks, want bool }{{false, true, true}, {true, false, true}, {true, true, false}} {
		var trap Trap
		set := armAll(&trap, Rule{Then: request.Abort, NeedsLock: c.needs})
		m := moment("a", "UPDATE t", false)
		m.Answerer = fixedAnswer{Reply: "deadlock", LacksLock: c.lacks}
		if got := trap.Offer(m) != nil; got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
		set.End()
	}
}

func TestTrap_HitsSoManyRequestsInARow(t *testing.T) {
	for _, then := range []request.Action{request.Lose, request.Abort} {
		var trap Trap
		set := armAll(&trap, Rule{Name: "UPDATE t", Then: then, Times: 3})
		m := moment("a", "UPDATE t", false)
		m.Answerer = fixedAnswer{Reply: "deadlock"}
		hits := 0
		for range 5 {
			if trap.Offer(m) != nil {
				hits++
			}
			if trap.Offer(moment("a", "ROLLBACK", false)) != nil {
				t.Errorf("%s hits another request", then)
			}
		}
		strike := set.Strikes()[0]
		for ; then == request.Abort && strike.Ended() == 0 && strike.Hits() < hits; strike.Finish() {
			strike.Count()
		}
		if hits != 3 || strike.Hits() != 3 || strike.Ended() == 0 {
			t.Errorf("%s has chosen %d and hit %d, and ended at %d", then, hits, strike.Hits(), strike.Ended())
		}
	}
}

func TestRule_OnlyACutActsWithinAReply(t *testing.T) {
	head := moment("a", "GET", true)
	body := head
	body.Cut = 5
	body.OnlyCut = true
	for then, atBody := range map[request.Action]bool{request.LoseReply: false, request.CutReply: true} {
		r := arm(Rule{From: []string{"a"}, To: []string{"db"}, Then: then})
		if r.fits(head) == atBody || r.fits(body) != atBody {
			t.Errorf("%s fits the head: %v; the body: %v", then, r.fits(head), r.fits(body))
		}
	}
}

func TestTrap_ANarrowRuleLeavesAKnownSiblingAlone(t *testing.T) {
	at := func(name string) request.Moment {
		var m request.Moment
		m.From, m.To, m.Name = "a", "b", name
		return m
	}
	for _, c := range []struct {
		name         string
		narrow, want bool
	}{{"GET /users/me", true, false}, {"GET /users/me", false, true}, {"GET /users/{}", true, true}, {"GET /users/qwxz", true, true}} {
		var trap Trap
		trap.Offer(at("GET /users/me"))
		trap.Offer(at("GET /users/{}"))
		trap.Arm([]Rule{{From: []string{"a"}, To: []string{"b"}, Name: "GET /users/{}", Narrow: c.narrow, Then: request.Lose}})
		if got := trap.Offer(at(c.name)) != nil; got != c.want {
			t.Errorf("%+v", c)
		}
	}
}

func TestTrap_ANarrowRuleTakesManyWordsForValues(t *testing.T) {
	var trap Trap
	var m request.Moment
	m.From, m.To = "a", "b"
	for _, word := range []string{"{}", "a", "b", "c", "d", "e", "f", "g", "h"} {
		m.Name = "GET /" + word
		trap.Offer(m)
	}
	trap.Arm([]Rule{{From: []string{"a"}, To: []string{"b"}, Name: "GET /{}", Narrow: true, Then: request.Lose}})
	if trap.Offer(m) == nil {
		t.Error("it has spared", m.Name)
	}
}
