package memory

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request/trap"
)

// Format is that of a [Memory] which this harness writes.
const Format = 1

// Memory is that of one system.
type Memory struct {
	Format int           `json:"format"`
	System string        `json:"system"`
	Faults map[Key]Fault `json:"faults"`
	Suite  Suite         `json:"suite"`
	// HasUnblamed means that its last list had a failure which no single fault has shown. So none of its ticks counts.
	HasUnblamed bool `json:"unblamed,omitempty"`
}

// Fault is what is remembered of one.
type Fault struct {
	Sites   map[Key]listed.Past `json:"sites"`
	Seconds float64             `json:"seconds,omitempty"` // that all its attempts take

	// These are set only if it has a finding.
	Name     string        `json:"name,omitempty"`
	FollowUp *listed.Fault `json:"follow_up,omitempty"` // no run without faults would list it again
}

// Key is the digest of some names.
type Key string

// KeyOf takes values that print as text.
func KeyOf(parts ...any) Key {
	const length = 6
	hash := sha256.New()
	for _, part := range parts {
		fmt.Fprint(hash, part, "\x00")
	}
	return Key(base64.RawURLEncoding.EncodeToString(hash.Sum(nil)[:length]))
}

// keyOfSite does not tell the sites of a follow-up apart. Each list may bring that out in another call.
func keyOfSite(f listed.Fault, site int) Key {
	if !f.IsAttempt() || f.Kind == listed.FollowUp {
		return KeyOf()
	}
	s := f.Sites[site]
	return KeyOf(s.Request, cmp.Or(s.Call, trap.Background), s.IsSample) // background work is named only beside a call, which is chance
}

// New returns a memory without any list.
func New(system string) *Memory {
	return &Memory{Format: Format, System: system, Faults: map[Key]Fault{}}
}

// HasFinding reports whether any of its sites has.
func (f Fault) HasFinding() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(f.Sites)), listed.Past.IsFinding)
}

func (f Fault) wasTried() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(f.Sites)), func(p listed.Past) bool { return p.IsBegun || p.Standing != listed.Untried })
}

// Recall gives a fault its past. It takes the suite as it is now.
func (m *Memory) Recall(f listed.Fault, now Suite) listed.Fault {
	earlier := m.Faults[KeyOf(f.Name())]
	isNew := m.HasUnblamed || !earlier.wasTried()
	f.Pasts = nil
	for site := range max(1, len(f.Sites)) {
		past, isKnown := earlier.Sites[keyOfSite(f, site)]
		past.IsChanged = past.IsChanged || isNew || !isKnown || m.Suite.changesSite(f, site, now)
		f.Pasts = append(f.Pasts, past)
	}
	if earlier.HasFinding() && !slices.ContainsFunc(f.Pasts, listed.Past.IsFinding) { // its bug may have moved to any other site
		for site := range f.Pasts {
			f.Pasts[site].IsChanged = true
		}
	}
	return f
}

// Note remembers what came of a fault in a list that began at some time. "hide" takes the secrets out of a text.
func (m *Memory) Note(r listed.Result, began time.Time, cost time.Duration, hide func(string) string) {
	key := KeyOf(r.Name())
	f := Fault{Sites: map[Key]listed.Past{}, Seconds: m.Faults[key].Seconds}
	if f.Seconds == 0 || !r.IsUnfinished() {
		f.Seconds = cost.Round(time.Millisecond).Seconds()
	}
	for site, past := range r.PastsAfter(began.UTC().Truncate(time.Second)) {
		f.Sites[keyOfSite(r.Fault, site)] = past
	}
	if f.HasFinding() {
		f.Name = hide(r.Name())
	}
	isFollowUp := r.Kind == listed.FollowUp && r.After != nil
	if names := fmt.Sprint(r.Aim.Name, " ", r.After, r.Sites); f.HasFinding() && isFollowUp && hide(names) == names {
		f.FollowUp = &r.Fault
	}
	m.Faults[key] = f
}

// FollowUps returns those that have a finding.
func (m *Memory) FollowUps() (all []listed.Fault) {
	for _, key := range slices.Sorted(maps.Keys(m.Faults)) {
		if f := m.Faults[key].FollowUp; f != nil && f.After != nil && f.Picks == nil { // a file may have been edited
			all = append(all, *f)
		}
	}
	return all
}

// FindingsOutside names the faults with a finding that are none of some.
func (m *Memory) FindingsOutside(faults []listed.Fault) (names []string) {
	isListed := keysOf(faults)
	for key, f := range m.Faults {
		if f.HasFinding() && !isListed[key] {
			names = append(names, f.Name)
		}
	}
	slices.Sort(names)
	return names
}

// CanTryAgain reports whether the next list will try a fault as one with a finding.
func (m *Memory) CanTryAgain(f listed.Fault) bool {
	own := m.Faults[KeyOf(f.Name())]
	return own.HasFinding() && (f.Kind != listed.FollowUp || own.FollowUp != nil)
}

// ChangeAll lets every site count as changed.
func (m *Memory) ChangeAll() {
	for key, f := range m.Faults {
		f.Sites = maps.Clone(f.Sites)
		for site, past := range f.Sites {
			past.IsChanged = true
			f.Sites[site] = past
		}
		m.Faults[key] = f
	}
}

// KeepOnly forgets all faults but some.
func (m *Memory) KeepOnly(faults []listed.Fault) {
	isListed := keysOf(faults)
	maps.DeleteFunc(m.Faults, func(key Key, _ Fault) bool { return !isListed[key] })
}

func keysOf(faults []listed.Fault) map[Key]bool {
	has := map[Key]bool{}
	for _, f := range faults {
		has[KeyOf(f.Name())] = true
	}
	return has
}
