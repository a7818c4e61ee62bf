package listpage

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// These limit the histories on the page: that of one mark, and all together.
const (
	maxSteps     = 12
	maxPageSteps = 1500
)

// Histories has the decisions that have led to each mark, by the name of its fault.
type Histories map[string]brief.List[step]

// step is a decision as it is shown. It stands for several that follow each other, if they differ only in their sites.
type step struct {
	listed.Decision
	Sites int
	Link  string // the relative URL of its run's report; "": the run is not kept
}

// ReadHistories reads the journal of a list, which may be nil. If the page has no room for all histories, the gravest marks get theirs.
func ReadHistories(folder *campaignfolder.Folder, list *campaignfolder.Checklist) (Histories, error) {
	if list == nil {
		return nil, nil
	}
	decisions, err := folder.Decisions()
	if err != nil {
		return nil, err
	}
	journal := map[string][]listed.Decision{}
	for _, d := range decisions {
		journal[d.Fault] = append(journal[d.Fault], d)
	}
	entries := slices.Clone(list.Entries)
	slices.SortStableFunc(entries, func(a, b listed.Result) int { return cmp.Compare(b.Standing.Gravity(), a.Standing.Gravity()) })
	histories, room := Histories{}, maxPageSteps
	for _, e := range entries {
		history := shortened(stepsOf(decisionsAbout(e.Name(), journal)), min(maxSteps, room))
		for n, s := range history.Shown {
			history.Shown[n].Link = linkToRun(folder.Dir, s.Run)
		}
		room -= len(history.Shown)
		histories[e.Name()] = history
	}
	return histories, nil
}

// decisionsAbout also finds a fault with a secret in its name. The journal has an X for each byte of that.
func decisionsAbout(fault string, journal map[string][]listed.Decision) []listed.Decision {
	if decisions, found := journal[fault]; found {
		return decisions
	}
	for name, decisions := range journal {
		isSame := func(hidden, plain byte) bool { return hidden == plain || hidden == 'X' }
		if strings.Contains(name, "XXX") && slices.EqualFunc([]byte(name), []byte(fault), isSame) {
			return decisions
		}
	}
	return nil
}

func stepsOf(decisions []listed.Decision) (steps []step) {
	for _, d := range decisions {
		if last := len(steps) - 1; last >= 0 && steps[last].covers(d) {
			steps[last].Sites++
		} else {
			steps = append(steps, step{Decision: d, Sites: 1})
		}
	}
	return steps
}

// covers reports whether a decision says the same as the step about another site.
func (s step) covers(d listed.Decision) bool {
	isSameRule := s.Outcome == d.Outcome && s.Reason == d.Reason && s.Standing == d.Standing
	isSameSite := s.Site == d.Site && s.Nth == d.Nth
	return isSameRule && !isSameSite && s.Run == d.Run && s.Seen == d.Seen
}

// shortened leaves out ticks first, because they explain least, and then the oldest steps.
func shortened(steps []step, most int) brief.List[step] {
	surplus := max(0, len(steps)-most)
	var shown []step
	left := surplus
	for _, s := range steps {
		if left > 0 && s.Standing == listed.Survived {
			left--
		} else {
			shown = append(shown, s)
		}
	}
	return brief.List[step]{Shown: shown[left:], More: surplus}
}

func linkToRun(dir string, number int) string {
	report := filepath.Join(campaignfolder.KeptRunPath(number), runfolder.ReportFile)
	if _, err := os.Stat(filepath.Join(dir, report)); err != nil {
		return ""
	}
	return (&url.URL{Path: report}).EscapedPath()
}

// Where says at which site the fault was tried, as in ", in the call `POST /orders`". It returns "" for a fault that has no sites.
func (s step) Where() (text string) {
	if s.Sites > 1 {
		return fmt.Sprintf(", at %d places", s.Sites)
	}
	if s.Site.Request != "" {
		text += ", at `" + s.Site.Request + "`"
	}
	if s.Site.IsInCall() {
		text += " in the call `" + s.Site.Call + "`"
	} else if s.Site.Call != "" {
		text += " in background work"
	}
	if s.Nth > 1 {
		text += fmt.Sprintf(", occurrence %d", s.Nth)
	}
	if s.Test != "" {
		text += ", with only the test `" + s.Test + "`"
	}
	return text
}

// Look returns the mark that the step has given its site; nil if that is still open.
func (s step) Look() *look {
	if s.Standing == listed.Untried {
		return nil
	}
	return new(lookOf(s.Standing))
}
