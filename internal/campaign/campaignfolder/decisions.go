package campaignfolder

import (
	"encoding/json"
	"slices"

	"whitewater/internal/campaign/listed"
)

// DecisionsFile is the journal of a checklist. It has one [listed.Decision] on each line.
const DecisionsFile = "decisions.jsonl"

// AddDecision appends a decision to the journal.
func (f *Folder) AddDecision(d listed.Decision) error {
	line, err := json.Marshal(d)
	if err != nil {
		return err
	}
	return f.appendLine(DecisionsFile, line, false)
}

// Decisions returns the journal, oldest first. It ignores a torn last line. The folders of earlier releases have no journal.
func (f *Folder) Decisions() ([]listed.Decision, error) {
	decisions, _, err := readLines[listed.Decision](f.path(DecisionsFile), 0)
	return decisions, err
}

// joinDecisions returns the decisions of two journals in the order of time. Shards never share the number of a run, so those stay as
// they are. A decision that both journals have appears once, so a merge can be repeated.
func joinDecisions(earlier, added []listed.Decision) []listed.Decision {
	inUTC := func(d listed.Decision) listed.Decision {
		d.At = d.At.UTC()
		return d
	}
	has := map[listed.Decision]bool{}
	for _, d := range earlier {
		has[inUTC(d)] = true
	}
	joined := slices.Concat(earlier, slices.DeleteFunc(added, func(d listed.Decision) bool { return has[inUTC(d)] }))
	slices.SortStableFunc(joined, func(a, b listed.Decision) int { return a.At.Compare(b.At) })
	return joined
}
