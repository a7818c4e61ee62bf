package campaignview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/network/request"
	"whitewater/internal/report/brief"
)

// maxRequests limits the rows of the table of requests.
const maxRequests = 300

// standing is what a hunt knows about an action at a request.
type standing int

const (
	inapplicable standing = iota
	untried
	undecided
	survived
	failed
)

func standingOf(a campaignfolder.Attempts) standing {
	switch {
	case a.Failure != nil:
		return failed
	case a.Survived:
		return survived
	case a.Hit:
		return undecided
	}
	return untried
}

func (s standing) Mark() string  { return [...]string{"", "○", "?", "✓", "✗"}[s] }
func (s standing) Class() string { return [...]string{"none", "none", "unknown", "pass", "fail"}[s] }

func (s standing) String() string {
	return [...]string{"not applicable", "not yet tried", "undecided", "survived", "failed"}[s]
}

type requestRow struct {
	request.Aim // without an action
	Cells       []requestCell
	failures    int
	best        standing
}

type requestCell struct {
	Standing standing
	Link     string // to the report of a failure
}

// requestRows has a cell for each of request.Actions. Requests with failures come first, and then those that were tried.
func (v *View) requestRows(ofFirstStart bool) brief.List[*requestRow] {
	rows, actions := map[request.Aim]*requestRow{}, request.Actions()
	for a, attempts := range v.Requests {
		column := slices.Index(actions, a.Then)
		isFolded := a.FirstStart && attempts.Failure == nil
		if column < 0 || isFolded != ofFirstStart || v.Manifest.IsChecklist { // the first is from a later release
			continue
		}
		if a.Then = ""; rows[a] == nil {
			rows[a] = &requestRow{Aim: a, Cells: make([]requestCell, len(actions))}
		}
		cell := &rows[a].Cells[column]
		cell.Standing = standingOf(attempts)
		rows[a].best = max(rows[a].best, cell.Standing)
		if f := attempts.Failure; f != nil {
			_, cell.Link = v.locate(f.Cause, f.Best().Report)
			rows[a].failures++
		}
	}
	return brief.Cut(slices.SortedFunc(maps.Values(rows), func(a, b *requestRow) int {
		return cmp.Or(b.failures-a.failures, cmp.Compare(min(b.best, undecided), min(a.best, undecided)), cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Name, b.Name), cmp.Compare(a.When(), b.When()))
	}), maxRequests)
}

// When tells the rows of one request apart.
func (r *requestRow) When() string {
	switch {
	case r.FirstStart:
		return "in the first start"
	case r.Resting:
		return "idle for long after it"
	case r.Empty:
		return "finds nothing"
	}
	return ""
}

// requestCounts says in one line how far the actions at requests have been tried.
func (v *View) requestCounts() string {
	var counts [failed + 1]int
	for _, a := range v.Requests {
		counts[standingOf(a)]++
	}
	rest := untried.String()
	if counts[untried] > 0 && v.Checklist != nil && v.Checklist.Unfinished() == 0 { // a search has more of them than its list
		rest = "left to the search after the checklist"
	}
	blamed := brief.Digits(counts[failed]) + " failed"
	if counts[failed] == 0 && len(v.Failures) > 0 { // it has other faults, or is not shrunk yet
		blamed = "none blamed for a failure"
	}
	return fmt.Sprintf("%s at requests: %s survived, %s, %s undecided, %s %s", brief.Count(len(v.Requests), "possible fault"),
		brief.Digits(counts[survived]), blamed, brief.Digits(counts[undecided]), brief.Digits(counts[untried]), rest)
}
