package listpage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/brief"
)

// maxHidden limits the rows of hidden faults in a terminal.
const maxHidden = 10

// hiddenSite is a request within one call of the suite.
type hiddenSite struct{ Place, Request, Call string }

// hiddenRow is the hidden faults at one site: see [listed.Attempt.IsHidden].
type hiddenRow struct {
	hiddenSite
	answers []string
	counts  []string            // how often the effect was done, in the order of the list
	faults  map[string][]string // by count
}

func (r *hiddenRow) add(fault string, e evidenceRow) {
	r.answers = appendNew(r.answers, e.Answer)
	r.counts = appendNew(r.counts, e.Done)
	r.faults[e.Done] = appendNew(r.faults[e.Done], fmt.Sprintf("%q", fault))
}

// Answer returns what the client was told.
func (r *hiddenRow) Answer() string { return strings.Join(r.answers, " or ") }

// Done says how often the effect was done after which faults.
func (r *hiddenRow) Done() string {
	var parts []string
	for _, done := range r.counts {
		parts = append(parts, done+" after "+strings.Join(r.faults[done], ", "))
	}
	return strings.Join(parts, "; ")
}

// hiddenRows leaves out the faults that have failed, because a test has noticed those elsewhere.
func (l *List) hiddenRows() (rows []*hiddenRow) {
	for _, e := range l.Checklist.Entries {
		if e.Standing == listed.Failed || e.Standing == listed.Known {
			continue
		}
		for _, a := range e.Attempts {
			if !a.IsHidden() {
				continue
			}
			site := hiddenSite{e.Place, cmp.Or(a.Site.Request, e.Subject), callOf(a)}
			at := slices.IndexFunc(rows, func(r *hiddenRow) bool { return r.hiddenSite == site })
			if at < 0 {
				at = len(rows)
				rows = append(rows, &hiddenRow{hiddenSite: site, faults: map[string][]string{}})
			}
			rows[at].add(e.Title, evidenceOf(a))
		}
	}
	return rows
}

// hiddenLines returns the section about hidden faults for a terminal, if there are any.
func (l *List) hiddenLines() []string {
	rows := brief.Cut(l.hiddenRows(), maxHidden)
	if len(rows.Shown) == 0 {
		return nil
	}
	lines := []string{"", "hidden faults: the call succeeded, its effect was lost or doubled, and no test noticed (they change no verdict)"}
	for _, r := range rows.Shown {
		effect := fmt.Sprintf("`%s` (%s) done", r.Request, r.Place)
		lines = append(lines, "  "+factsLine(r.Call, r.Answer(), effect, r.Done()))
	}
	if rows.More > 0 {
		lines = append(lines, fmt.Sprintf("  … and %d more on the page", rows.More))
	}
	return lines
}
