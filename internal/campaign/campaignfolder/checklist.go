package campaignfolder

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
)

const checklistFile = "checklist.json"

// Checklist is the distinct faults of a system, and what has become of them.
type Checklist struct {
	Entries []listed.Result `json:"entries"`        // of this shard
	Rare    []string        `json:"rare,omitempty"` // the effects that the load caused too seldom to aim at them
	// Unseen has the blind spots that follow from no other field.
	Unseen blindspot.Set `json:"unseen,omitempty"`
	// Pass is the seconds of one pass of the suite without faults; 0: there is no suite.
	Pass float64 `json:"pass,omitempty"`
	// OneTest is how long a test takes alone; 0: each attempt runs the whole suite.
	OneTest time.Duration `json:"one_test,omitempty"`
	// Tests has all of the suite, if single ones can be chosen.
	Tests []string `json:"tests,omitempty"`
	// Start is how long the system needs until the first fault, and Starts how long each service needs.
	Start  time.Duration            `json:"start,omitempty"`
	Starts map[string]time.Duration `json:"starts,omitempty"`
	// OfOthers has the names of the faults that a shard has left to the others, and Others these faults. Older folders lack the latter.
	OfOthers []string       `json:"of_others,omitempty"`
	Others   []listed.Fault `json:"others,omitempty"`
	// Seconds is how long all calls have taken, with their control runs and repeats.
	Seconds float64 `json:"seconds,omitempty"`
	// IsShort means that it follows an earlier list for a limited time. It then passes without the faults that have not changed.
	IsShort bool `json:"short,omitempty"`
	// Gone names the faults with an earlier finding that it lacks.
	Gone []string `json:"gone,omitempty"`
}

// SaveChecklist writes or replaces the list, atomically.
func (f *Folder) SaveChecklist(c Checklist) error { return writeJSON(f.path(checklistFile), c) }

// Checklist returns nil if the folder has none, because no run has shown the requests yet, or the system has no services.
func (f *Folder) Checklist() (*Checklist, error) {
	var c Checklist
	err := readJSON(f.path(checklistFile), &c)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return &c, err
}

// Count returns how many entries have one of some standings.
func (c *Checklist) Count(standings ...listed.Standing) int {
	return c.countIf(func(e listed.Result) bool { return slices.Contains(standings, e.Standing) })
}

// Unfinished returns how many entries still have attempts to make.
func (c *Checklist) Unfinished() int { return c.countIf(listed.Result.IsUnfinished) }

func (c *Checklist) countIf(is func(listed.Result) bool) (n int) {
	for _, e := range c.Entries {
		if is(e) {
			n++
		}
	}
	return n
}

// Tried returns how many of its faults were judged at one site or more.
func (c *Checklist) Tried() int {
	return c.Size() - c.countIf(func(e listed.Result) bool { return e.Standing == listed.Untried && len(e.Attempts) == 0 })
}

// Size returns the number of faults, without those that are not applicable.
func (c *Checklist) Size() int { return len(c.Entries) - c.Count(listed.NotApplicable) }

// NotCovered returns all blind spots.
func (c *Checklist) NotCovered(m Manifest) []blindspot.Spot {
	all := blindspot.Union(c.Unseen, blindspot.OfSamples(c.Entries))
	all.Add(blindspot.Rare, c.Rare...)
	if why := m.Unavailable[check.FaultPower]; why != "" && m.IsChecklist && !slices.Contains(m.Without, check.FaultPower) {
		all.Add(blindspot.NoPower, why)
	}
	return all.Spots()
}

// with returns the union of two lists, each of which may be nil. Of two results of a fault, the graver counts, or else the fuller.
func (c *Checklist) with(other *Checklist) *Checklist {
	if c == nil || other == nil {
		return cmp.Or(c, other)
	}
	union := &Checklist{Entries: slices.Clone(c.Entries), Rare: seen{}.add(slices.Concat(c.Rare, other.Rare))}
	union.OfOthers = seen{}.add(slices.Concat(c.OfOthers, other.OfOthers))
	names := seen{}
	union.Others = slices.DeleteFunc(slices.Concat(c.Others, other.Others), func(f listed.Fault) bool { return names.add([]string{f.Name()}) == nil })
	union.Unseen = blindspot.Union(c.Unseen, other.Unseen)
	union.Tests = seen{}.add(slices.Concat(c.Tests, other.Tests))
	union.IsShort = c.IsShort && other.IsShort
	union.Gone = seen{}.add(slices.Concat(c.Gone, other.Gone))
	union.Pass = max(c.Pass, other.Pass)
	union.OneTest = max(c.OneTest, other.OneTest)
	union.Start = max(c.Start, other.Start)
	union.Starts = map[string]time.Duration{}
	maps.Copy(union.Starts, other.Starts)
	maps.Copy(union.Starts, c.Starts)
	places := c.places()
	for _, e := range other.Entries {
		if i, found := places[e.Name()]; !found {
			union.Entries = append(union.Entries, e)
		} else if cmp.Or(cmp.Compare(e.RankAmongShards(), union.Entries[i].RankAmongShards()), cmp.Compare(len(e.Attempts), len(union.Entries[i].Attempts))) > 0 {
			union.Entries[i] = e
		}
	}
	return union
}

// places returns the index of each entry by its name.
func (c *Checklist) places() map[string]int {
	places := map[string]int{}
	for i, e := range c.Entries {
		places[e.Name()] = i
	}
	return places
}

// doubtsOfList returns why a list keeps its hunt from passing. If there is nothing but the list, all of it must have been survived.
func (s *Summary) doubtsOfList(m Manifest) (all []string) {
	c := s.Checklist
	if c == nil {
		c = &Checklist{}
	}
	for _, e := range c.Entries {
		if e.InDoubt && !m.IsChecklist {
			all = append(all, fmt.Sprintf("an unconfirmed failure recurs after %s: %s", e.Fault, e.Text))
		}
	}
	unfinished, owed, unjudged := c.Unfinished(), c.countIf(listed.Result.IsOwed), c.Count(listed.Unjudged)
	switch {
	case !m.IsChecklist:
	case s.Checklist == nil && len(s.Unknowns) > 0:
		all = append(all, "no run has shown what the system does: "+s.Unknowns[0].Text())
	case s.Checklist == nil:
		all = append(all, "no run has shown what the system does")
	case c.Size() == 0 && (m.Shards == 1 || m.Shard == 0):
		all = append(all, "there is no fault to try: "+c.whyEmpty(m))
	case c.IsShort && owed > 0:
		all = append(all, fmt.Sprintf("%d of %s %s a verdict after a change or a finding: raise --for, or continue the list",
			owed, plural.Count(c.Size(), "fault"), plural.Agree(owed, "lacks", "lack")))
	case c.IsShort && c.Tried() == 0 && c.Size() > 0:
		all = append(all, "no fault was tried: raise --for")
	case !c.IsShort && unfinished > 0:
		all = append(all, c.whatIsLeft())
	}
	if m.IsChecklist && s.hasAllShards(m) && len(c.lacking()) > 0 {
		all = append(all, lacksOnlyNames(c.lacking()))
	}
	if m.IsChecklist && unjudged > 0 && (!c.IsShort || owed > 0) {
		all = append(all, fmt.Sprintf("%d of %s could not be made or judged", unjudged, plural.Count(c.Size(), "fault")))
	}
	return all
}

func (c *Checklist) whatIsLeft() string {
	left := c.Unfinished()
	text := fmt.Sprintf("%d of %s %s not yet tried", left, plural.Count(c.Size(), "fault"), plural.Agree(left, "is", "are"))
	if left > c.Size()-c.Tried() {
		text += " at all " + plural.Agree(left, "its", "their") + " sites"
	}
	return text
}

// whyEmpty says why a list has no fault that counts.
func (c *Checklist) whyEmpty(m Manifest) string {
	switch {
	case len(c.Entries) > 0:
		return "none of the listed faults found anything to act on"
	case len(m.Without) > 0:
		return "none of the kinds that --faults allows fits what the system was seen to do; allow more kinds"
	}
	return "none fits the requests that were seen, if any, and the system file spares the services"
}

// withoutAttributed removes the warnings that a fault of the list has.
func (c *Checklist) withoutAttributed(all []WarningGroup) []WarningGroup {
	return slices.DeleteFunc(all, func(g WarningGroup) bool {
		return c != nil && slices.ContainsFunc(c.Entries, func(e listed.Result) bool {
			return e.Standing == listed.Warned && SameWords(e.Text, g.Check+": "+g.Text)
		})
	})
}

// SameWords reports whether two texts differ only in numbers and identifiers.
func SameWords(a, b string) bool {
	return value.ReplaceAllString(a, "0") == value.ReplaceAllString(b, "0")
}
