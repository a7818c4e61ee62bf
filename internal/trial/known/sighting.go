package known

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// noFault is the fault of a failure that came before any.
const noFault = "none"

// Sighting is one failure in one run.
type Sighting struct {
	Failed string   `json:"failed"`
	Former string   `json:"former,omitempty"` // what earlier releases had in place of Failed, if that differs
	Faults []string `json:"faults"`           // see FaultNames

	// Parts has the problems that Failed does not tell apart. An entry accepts one of them, but an entry for Failed accepts all.
	Parts []check.Wording `json:"parts,omitempty"`
}

// proposed returns what the entries for a sighting should say has failed.
func (s Sighting) proposed() (texts []string) {
	if len(s.Parts) == 0 {
		return []string{s.inAnyFolder()}
	}
	for _, part := range s.Parts {
		texts = append(texts, cmp.Or(part.Pattern, part.Text))
	}
	return slices.Compact(texts)
}

// wordings returns all that an entry of this release, or of an earlier one, may say has failed.
func (s Sighting) wordings() []string {
	all := append(phrase.Wordings(s.inAnyFolder()), s.Failed)
	if s.Former != "" {
		all = append(all, s.Former)
	}
	return all
}

var pathOfLogs = regexp.MustCompile(`; its (?:logs are|output is) in [^;]*`)

// inAnyFolder returns what has failed, without the part that depends on the folder of the run.
func (s Sighting) inAnyFolder() string { return pathOfLogs.ReplaceAllString(s.Failed, "") }

// FaultNames names the faults that had an effect until a moment, the latest first. With 0, it takes all. It returns at least one name.
func FaultNames(sys *system.System, faults []check.Fault, until int64) (names []string) {
	latestFirst := slices.SortedStableFunc(slices.Values(faults), func(a, b check.Fault) int { return cmp.Compare(b.From, a.From) })
	for _, f := range latestFirst {
		if !f.HadEffect() || (until != 0 && f.From > until) {
			continue
		}
		for _, name := range namesOf(sys, f) {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	if len(names) == 0 {
		return []string{noFault}
	}
	return names
}

// namesOf returns a name for each service that a fault has hit. It names no node, because runs choose among replicas at random.
func namesOf(sys *system.System, f check.Fault) (names []string) {
	r := f.Request
	switch {
	case r != nil && r.Then.WhileIdle():
		return []string{fmt.Sprintf("%s → %s: %s", r.From, r.To, r.Then)}
	case r != nil:
		return []string{fmt.Sprintf("%s → %s: %s: %s", r.From, r.To, r.Name, r.Then)}
	case len(f.Nodes) == 0 || !sys.Has(system.Services):
		return []string{f.Kind}
	}
	for _, node := range f.Nodes {
		names = append(names, f.Kind+": "+stage.ServiceOf(sys, node))
	}
	return names
}
