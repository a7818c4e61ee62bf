package listdriver

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"whitewater/internal/campaign/listed"
)

// atSites returns a fault with further calls.
func atSites(n, sites int) listed.Fault {
	f := lostAt(n)
	for site := 1; site < sites; site++ {
		f.Sites = append(f.Sites, listed.Site{Request: f.Aim.Name, Call: fmt.Sprint("POST /other", site), Times: 1})
	}
	return f
}

func (w *world) sequence() (all []string) {
	for _, one := range w.made {
		all = append(all, fmt.Sprint(one.Subject[len(one.Subject)-1:], "@", one.task.turn().Site))
	}
	return all
}

func TestDriver_TriesEachFaultOnceBeforeAnyAgain(t *testing.T) {
	o := optionsOf(t)
	o.Copies = 1
	items := itemsOf(o, slices.Repeat(shopWithRenewal(), 3)...)
	w := newWorld(t, o, items, nil)
	w.traitOf = func(*try) trait { return masked }
	w.finish().want(listed.Survived)
	first := map[string]bool{}
	for _, one := range w.made[:len(items)] {
		first[one.Name()] = true
	}
	if len(first) != len(items) || len(w.made) < 2*len(items) {
		t.Errorf("of %d attempts, the first %d have %d faults", len(w.made), len(items), len(first))
	}
}

func TestDriver_FollowsAnEarlierList(t *testing.T) {
	old, older := listed.Past{Standing: listed.Survived, At: time.Unix(200, 0)}, listed.Past{Standing: listed.Survived, At: time.Unix(100, 0)}
	var items []listed.Fault
	for n, pasts := range [][]listed.Past{{old, old}, {old, older}, {old, {IsChanged: true}}, {old, {Standing: listed.Failed}}, {{IsBegun: true}, {}}} {
		items = append(items, atSites(n, 2))
		items[n].Pasts = pasts
	}
	o := optionsOf(t)
	o.Copies = 1
	got := newWorld(t, o, items, nil).finish().sequence()
	if want := []string{"3@1", "2@1", "4@0", "4@1", "1@1", "0@0", "1@0", "2@0", "3@0", "0@1"}; !slices.Equal(got, want) {
		t.Errorf("the order is %v, want %v", got, want)
	}
}

func TestDriver_TriesANewSpareSiteIfTheOthersWereNeeded(t *testing.T) {
	old := listed.Past{Standing: listed.Survived, At: time.Unix(100, 0)}
	for second, want := range map[listed.Past][]string{old: {"0@2", "0@0"}, {}: {"0@0"}} {
		f := atSites(0, 3)
		f.Sites[1].IsSpare, f.Sites[2].IsSpare = true, true
		f.Pasts = []listed.Past{old, second, {IsChanged: true}}
		if got := newWorld(t, optionsOf(t), []listed.Fault{f}, nil).finish().sequence(); !slices.Equal(got, want) {
			t.Errorf("the order is %v, want %v", got, want)
		}
	}
}

func TestDriver_AWarningOfAnUnfinishedFaultIsShown(t *testing.T) {
	w := newWorld(t, optionsOf(t), []listed.Fault{atSites(0, 3)}, map[string]trait{lostAt(0).Name(): odd})
	w.step()
	w.terms.IsLate = true
	if e := w.finish().Entries()[0]; e.Standing != listed.Warned || !e.IsUnfinished() || len(e.Left) != 2 {
		t.Errorf("it has %+v", e)
	}
	later := newWorld(t, w.o, nil, nil)
	later.Driver = New(w.o, w.Entries())
	if e := later.finish().Entries()[0]; e.Standing != listed.Warned || e.IsPartial || len(e.Left) > 0 {
		t.Errorf("after a call in which it did not recur: %+v", e)
	}
}

func TestDriver_ASearchTakesOneCopyAndSparesItsTwins(t *testing.T) {
	o := optionsOf(t)
	o.Copies, o.BusyCopies = 3, 3
	w, turn := newWorld(t, o, lostReplies(60), nil), 0
	w.traitOf = func(one *try) trait {
		if slices.Contains([]string{"POST /effect3", "POST /effect4", "POST /effect5"}, one.Subject) {
			return damages
		}
		return sound
	}
	w.pick = func(choices int) int {
		turn++
		return turn % choices
	}
	for w.step() {
		if halving := slices.DeleteFunc(slices.Clone(w.copies), func(c *Copy) bool { return !c.isOfPart }); len(halving) > 1 {
			t.Fatalf("%d copies search for one failure", len(halving))
		}
	}
	if w.finish(); w.findings != 1 || w.failedRounds > 0 || !w.IsDone() {
		t.Errorf("%d findings and %d failed rounds", w.findings, w.failedRounds)
	}
}

func TestDriver_AKeptWarningStaysAtItsSite(t *testing.T) {
	w := newWorld(t, optionsOf(t), []listed.Fault{atSites(0, 3)}, nil)
	w.traitOf = func(one *try) trait {
		w.terms.IsLate = one.task.turn().Site == 1
		return map[int]trait{1: odd}[one.task.turn().Site]
	}
	w.finish()
	later := newWorld(t, w.o, nil, nil)
	later.Driver = New(w.o, w.Entries())
	var got []listed.Standing
	for _, past := range later.finish().Entries()[0].PastsAfter(time.Now()) {
		got = append(got, past.Standing)
	}
	if want := []listed.Standing{listed.Survived, listed.Warned, listed.Survived}; !slices.Equal(got, want) {
		t.Errorf("the sites have %v, want %v", got, want)
	}
}
