package known

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
)

// Entry accepts one failure after one fault. In Fault and Failed, * stands for any text.
type Entry struct {
	Fault  string `yaml:"fault" json:"fault"`
	Failed string `yaml:"failed" json:"failed"`
	Reason string `yaml:"reason" json:"reason"`
}

// String describes the entry in one line.
func (e Entry) String() string { return fmt.Sprintf("%q after %q (%s)", e.Failed, e.Fault, e.Reason) }

// StaleNote tells the user that the entry has matched nothing.
func (e Entry) StaleNote() string {
	return "a known finding did not show: " + e.String() + "; if it is fixed, remove its entry"
}

// HasFault reports whether the entry names one of some faults.
func (e Entry) HasFault(faults []string) bool {
	return slices.ContainsFunc(faults, func(fault string) bool { return fits(e.Fault, fault) })
}

// matches reports whether the entry accepts a sighting, or a part of it.
func (e Entry) matches(s Sighting) bool {
	return e.matchesWhole(s) || (e.HasFault(s.Faults) && slices.ContainsFunc(s.Parts, e.hasWordsOf))
}

func (e Entry) hasWordsOf(part check.Wording) bool {
	return slices.ContainsFunc([]string{part.Text, part.AsCause, part.Former}, func(text string) bool { return text != "" && fits(e.Failed, text) })
}

func (e Entry) matchesWhole(s Sighting) bool {
	if !e.HasFault(s.Faults) {
		return false
	}
	hasWords := slices.ContainsFunc(s.wordings(), func(text string) bool { return fits(e.Failed, text) })
	return hasWords || fits(phrase.WithFormerPlurals(e.Failed), phrase.WithFormerPlurals(s.inAnyFolder()))
}

// fits reports whether a pattern matches a whole text.
func fits(pattern, text string) bool {
	parts := strings.Split(pattern, "*")
	if len(parts) == 1 {
		return pattern == text
	}
	rest, found := strings.CutPrefix(text, parts[0])
	for _, part := range parts[1 : len(parts)-1] {
		if found {
			_, rest, found = strings.Cut(rest, part)
		}
	}
	return found && strings.HasSuffix(rest, parts[len(parts)-1])
}

// List is the entries of a file. The zero value accepts nothing.
type List []Entry

// Unlisted returns the sightings that the entries do not accept, each with only its new parts.
func (l List) Unlisted(all []Sighting) (news []Sighting) {
	for _, s := range all {
		hasParts := len(s.Parts) > 0
		s.Parts = l.unlistedParts(s)
		hasAllParts := hasParts && len(s.Parts) == 0
		if !hasAllParts && !l.matchesWhole(s) {
			news = append(news, s)
		}
	}
	return news
}

func (l List) matchesWhole(s Sighting) bool {
	return slices.ContainsFunc(l, func(e Entry) bool { return e.matchesWhole(s) })
}

func (l List) unlistedParts(s Sighting) []check.Wording {
	return slices.DeleteFunc(slices.Clone(s.Parts), func(part check.Wording) bool {
		return slices.ContainsFunc(l, func(e Entry) bool { return e.HasFault(s.Faults) && e.hasWordsOf(part) })
	})
}

// Covers reports whether there are sightings, and each has an entry.
func (l List) Covers(all []Sighting) bool { return len(all) > 0 && len(l.Unlisted(all)) == 0 }

// WholeSuiteNote is for the user if [List.CoversWholeSuite].
const WholeSuiteNote = "a known finding can hide another failed test, because the suite has left no report: " + suite.NoReport

// CoversWholeSuite reports whether an entry matches the failure of a suite that has not said which of its tests failed.
func (l List) CoversWholeSuite(all []Sighting) bool {
	return slices.ContainsFunc(all, func(s Sighting) bool {
		onlyFormerly := !l.Covers([]Sighting{{Failed: s.Failed, Faults: s.Faults, Parts: s.Parts}})
		return (onlyFormerly || strings.HasPrefix(s.Failed, suite.WholeSuite)) && l.Covers([]Sighting{s})
	})
}

// Cautions tells the user where the entries that match some sightings can hide another failure.
func (l List) Cautions(all []Sighting) (notes []string) {
	const longestQuote = 300
	if l.CoversWholeSuite(all) {
		notes = append(notes, WholeSuiteNote)
	}
	noted := map[string]bool{}
	for _, s := range all {
		isBroad := len(s.Parts) > 1 || strings.Contains(s.Failed, "''")
		s.Parts = l.unlistedParts(s)
		if !isBroad || len(s.Parts) == 0 || noted[s.Failed] {
			continue
		}
		if l.matchesWhole(s) {
			noted[s.Failed] = true
			quote := phrase.Cut(strings.Join(s.proposed(), "; "), longestQuote)
			notes = append(notes, "an entry can hide another failure; remove it to get exact ones. It has accepted: "+quote)
		}
	}
	return notes
}

// Split returns the entries that match one of some sightings, and the others.
func (l List) Split(all []Sighting) (matched, stale List) {
	for _, e := range l {
		if slices.ContainsFunc(all, e.matches) {
			matched = append(matched, e)
		} else {
			stale = append(stale, e)
		}
	}
	return matched, stale
}

// Headline returns the summary of a finding with some sightings. If only a part of them is listed, the summary may be about that part,
// so it returns the first new one instead.
func (l List) Headline(summary string, all []Sighting) string {
	news := l.Unlisted(all)
	matched, _ := l.Split(all)
	if len(news) == 0 || len(matched) == 0 {
		return summary
	}
	if parts := news[0].Parts; len(parts) > 0 {
		return parts[0].Text
	}
	return news[0].Failed
}
