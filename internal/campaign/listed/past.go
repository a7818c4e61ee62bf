package listed

import (
	"slices"
	"time"
)

// Past is what earlier lists know about a fault at one site.
type Past struct {
	// Standing is what came of it when all its attempts there were last made, and At when that list began. A doubt counts as Failed.
	Standing Standing  `json:"standing,omitempty"`
	At       time.Time `json:"at,omitzero"`

	IsBegun   bool `json:"begun,omitempty"`   // a later list has made only some of those attempts
	IsChanged bool `json:"changed,omitempty"` // it is new or has changed, and no list has judged it since
	Pick      Pick `json:"pick,omitzero"`     // that has shown its finding, or that a change has called for
}

// IsFinding reports whether the site has shown one, or was left out for one.
func (p Past) IsFinding() bool {
	return p.Standing == Failed || p.Standing == Known || p.Standing == LeftOut
}

// Turn is one attempt of a fault. A fault that is no attempt has a single turn.
type Turn struct {
	Site int `json:"site"` // an index of [Fault.Sites]
	Nth  int `json:"nth"`
}

// Urgency says why a turn comes early. Without an earlier list, all are New.
type Urgency int

// The urgencies, the highest first.
const (
	OfFinding Urgency = iota
	New               // its site is new, or has changed
	InNewTest
	Old
)

// PastAt returns that of the site with an index.
func (f Fault) PastAt(site int) Past {
	if site >= len(f.Pasts) {
		return Past{}
	}
	return f.Pasts[site]
}

// UrgencyOf returns that of a turn.
func (f Fault) UrgencyOf(t Turn) Urgency {
	switch past := f.PastAt(t.Site); {
	case past.IsFinding():
		return OfFinding
	case past.IsChanged || f.Pasts == nil:
		return New
	case f.pickOf(t).IsNew:
		return InNewTest
	}
	return Old
}

func (f Fault) pickOf(t Turn) Pick {
	if t.Site >= len(f.Sites) {
		return Pick{}
	}
	return f.Pick(f.Sites[t.Site], t.Nth)
}

// turnResult is a turn with what came of it in this list.
type turnResult struct {
	Turn
	standing Standing
}

func (r Result) turns() (all []turnResult) {
	if !r.IsAttempt() {
		return []turnResult{{Turn{Nth: 1}, r.Standing}}
	}
	for _, a := range r.Attempts {
		all = append(all, turnResult{Turn{max(0, slices.Index(r.Sites, a.Site)), a.Nth}, a.Standing})
	}
	for _, t := range r.Left {
		all = append(all, turnResult{t, Untried})
	}
	if len(all) == 0 { // it belongs to another shard
		for site := range r.Sites {
			all = append(all, turnResult{Turn{site, 1}, r.Standing})
		}
	}
	return all
}

// isDoubt reports whether something has gone wrong under the fault that could not be confirmed.
func (r Result) isDoubt() bool { return r.Standing == Unjudged && (r.InDoubt || r.IsPartial) }

// IsOwed reports whether the fault keeps a short list from passing: a finding or a change has no verdict, or a verdict has got lost.
func (r Result) IsOwed() bool {
	return r.isDoubt() || slices.ContainsFunc(r.turns(), r.lacksVerdict)
}

func (r Result) lacksVerdict(t turnResult) bool {
	isOld := r.UrgencyOf(t.Turn) == Old
	if t.standing == Unjudged {
		return !isOld || r.PastAt(t.Site).Standing != Unjudged
	}
	return t.standing == Untried && !isOld
}

// PastsToContinue returns [Fault.Pasts] for a call that tries the unjudged turns again. No old tick must stand for them meanwhile.
func (r Result) PastsToContinue() []Past {
	pasts := slices.Clone(r.Pasts)
	for _, t := range r.turns() {
		if t.Site < len(pasts) && t.standing == Unjudged && r.lacksVerdict(t) {
			pasts[t.Site].IsChanged = true
		}
	}
	return pasts
}

// HadSpares reports whether an earlier list has had a reason to try the fault at a spare site.
func (f Fault) HadSpares() bool {
	for at, site := range f.Sites {
		if site.IsSpare && f.PastAt(at).Standing != Untried {
			return true
		}
	}
	return false
}

// Earlier returns what earlier lists say about a fault that this one has not finished, with the oldest of their dates. That is zero unless
// they stand for all that is left.
func (r Result) Earlier() (s Standing, at time.Time) {
	for _, t := range r.turns() {
		if t.standing == Survived || t.standing == NotApplicable {
			s = graver(s, t.standing)
			continue
		}
		past := r.PastAt(t.Site)
		if t.standing != Untried || past.Standing == Untried || r.UrgencyOf(t.Turn) != Old {
			return Untried, time.Time{}
		}
		s = graver(s, past.Standing)
		if at.IsZero() || past.At.Before(at) {
			at = past.At
		}
	}
	return s, at
}

func graver(a, b Standing) Standing {
	if b.Gravity() > a.Gravity() {
		return b
	}
	return a
}

// PastsAfter returns [Fault.Pasts] for the next list. It takes the time at which this one began.
func (r Result) PastsAfter(began time.Time) []Past {
	bySite := make([][]turnResult, max(1, len(r.Sites)))
	for _, t := range r.turns() {
		bySite[t.Site] = append(bySite[t.Site], t)
		isNewSpare := r.IsAttempt() && r.Sites[t.Site].IsSpare && r.PastAt(t.Site).Standing == Untried
		if isNewSpare && t.standing == Untried { // only the first site can call for it again, so that is not done either
			bySite[0] = append(bySite[0], t)
		}
	}
	var all []Past
	for site, turns := range bySite {
		all = append(all, r.pastAfter(r.PastAt(site), turns, began))
	}
	return all
}

func (r Result) pastAfter(before Past, turns []turnResult, began time.Time) Past {
	now, isOpen := Past{At: began}, false
	before.IsChanged = false
	for _, t := range turns {
		if t.standing == Unjudged && r.isDoubt() {
			t.standing = Failed
		}
		if t.standing.Gravity() > now.Standing.Gravity() {
			now.Standing = t.standing
			now.Pick = r.pickOf(t.Turn)
		}
		if t.standing != Untried {
			continue
		}
		isOpen = true
		urgency := r.UrgencyOf(t.Turn)
		hasChanged := r.Pasts != nil && (urgency == New || urgency == InNewTest)
		before.IsChanged = before.IsChanged || hasChanged || r.isDoubt()
		if urgency == InNewTest {
			before.Pick = r.pickOf(t.Turn)
		}
	}
	switch {
	case now.IsFinding():
		return now
	case now.Standing == Untried, now.Standing == Unjudged && before.IsFinding():
		return before
	case !isOpen:
		return Past{Standing: now.Standing, At: began}
	}
	before.IsBegun = true
	if before.Standing != Untried { // an old tick must not hide a new warning
		before.Standing = graver(before.Standing, now.Standing)
	}
	return before
}
