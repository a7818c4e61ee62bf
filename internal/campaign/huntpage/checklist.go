package huntpage

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// listRow is the faults at one request, one link or one service.
type listRow struct {
	Place, Subject string
	Cells          []listCell
}

// listCell is one fault as it is shown.
type listCell struct {
	listed.Result
	Look         look
	Report, Link string // the path and the relative URL of its run's report; "": there is none
	Again        string
}

// Happened says what the fault is.
func (c listCell) Happened() string { return c.Fault.String() }

// Remark explains a mark that stands outside the table, if it needs that.
func (c listCell) Remark() string {
	if c.Standing == listed.Known || c.Standing == listed.LeftOut {
		return " (" + c.Look.Word + ")"
	}
	return ""
}

func (h *Hunt) cellOf(e listed.Result) listCell {
	c := listCell{Result: e, Look: lookAt(e)}
	c.Text = strings.TrimPrefix(e.Text, plan.FindCommand+": ") // the text names the test or the command
	if i := slices.IndexFunc(h.Failures, func(g huntfolder.Group) bool { return g.Cause == e.Cause }); i >= 0 {
		if example := h.exampleOf(h.Failures[i]); example != nil {
			c.Report, c.Link, c.Again = example.Report, example.ReportLink, example.Command
		}
	}
	if !filepath.IsLocal(e.Folder) {
		return c
	}
	report := filepath.Join(e.Folder, runfolder.ReportFile)
	if _, err := os.Stat(filepath.Join(h.dir, report)); err == nil {
		c.Report, c.Link = filepath.Join(h.dir, report), (&url.URL{Path: report}).EscapedPath()
		c.Again = e.Command + " " + shell.Quote(filepath.Join(h.dir, e.Folder, runfolder.ScenarioFile))
	}
	if filepath.IsLocal(e.Scenario) {
		c.Again = e.Command + " " + shell.Quote(filepath.Join(h.dir, e.Folder, e.Scenario))
	}
	return c
}

// listRows returns the rows with the effects first, then those of links, and then those of services.
func (h *Hunt) listRows() (rows []*listRow) {
	byName := map[[2]string]*listRow{}
	for _, e := range h.Checklist.Entries {
		name := [2]string{e.Place, e.Subject}
		if byName[name] == nil {
			byName[name] = &listRow{Place: line(e.Place), Subject: line(e.Subject)}
			rows = append(rows, byName[name])
		}
		byName[name].Cells = append(byName[name].Cells, h.cellOf(e))
	}
	section := func(r *listRow) int {
		return slices.Index([]string{listed.OfConnections, listed.OfService, listed.OfFirstStart}, r.Subject)
	}
	slices.SortStableFunc(rows, func(a, b *listRow) int {
		return cmp.Or(cmp.Compare(section(a), section(b)), cmp.Compare(a.Place, b.Place), cmp.Compare(a.Subject, b.Subject))
	})
	return rows
}

func (h *Hunt) cellsWith(standings ...listed.Standing) (all []listCell) {
	for _, e := range h.Checklist.Entries {
		if slices.Contains(standings, e.Standing) {
			all = append(all, h.cellOf(e))
		}
	}
	return all
}

// listShare says how much of the list a hunt has tried.
func (h *Hunt) listShare() string {
	return fmt.Sprintf("%s of the checklist's %s tried", digits(h.Checklist.Tried()), count(h.Checklist.Size(), "fault"))
}

// notesOfList says which of its faults were not tried in full.
func (h *Hunt) notesOfList() (notes []string) {
	if h.Checklist == nil {
		return nil
	}
	notes = h.notesOfLimits()
	var idle, ofLinks []string
	for _, e := range h.Checklist.Entries {
		switch {
		case e.Standing != listed.NotApplicable:
		case e.Subject == listed.OfConnections:
			ofLinks = append(ofLinks, e.Name())
		default:
			idle = append(idle, e.Name())
		}
	}
	idle = append(idle, ofLinks...) // those are common
	if len(idle) > 0 {
		notes = append(notes, "these faults found nothing to act on, and are not counted: "+firstFew(idle))
	}
	return notes
}

func firstFew(names []string) string {
	const most = 3
	few := cut(names, most)
	text := strings.Join(few.Shown, "; ")
	if few.More > 0 {
		text += fmt.Sprintf("; and %d more", few.More)
	}
	return text
}

// pageList is the checklist on the page.
type pageList struct {
	Counts, Share    string
	Rows, Migrations []*listRow
	Unjudged         []finding
	Hidden           list[*hiddenRow]
}

// listOnPage returns nil if the hunt has no list. The gravest rows come first, and those that were not tried last.
func (h *Hunt) listOnPage() *pageList {
	if h.Checklist == nil {
		return nil
	}
	p := &pageList{Counts: h.listCounts(), Share: h.listShare(), Unjudged: h.listUnjudged(), Hidden: cut(h.hiddenRows(), maxCounts)}
	gravity := func(r *listRow) (most int) {
		for _, c := range r.Cells {
			most = max(most, c.Standing.Gravity())
		}
		return most
	}
	rows := h.listRows()
	slices.SortStableFunc(rows, func(a, b *listRow) int { return cmp.Compare(gravity(b), gravity(a)) })
	for _, r := range rows {
		if r.Subject == listed.OfFirstStart && gravity(r) <= listed.Survived.Gravity() {
			p.Migrations = append(p.Migrations, r)
		} else {
			p.Rows = append(p.Rows, r)
		}
	}
	return p
}

// continuation returns the command that goes on; "" for a list that has nothing left to try.
func (h *Hunt) continuation() string {
	isOpen := func(r listed.Result) bool { return r.IsUnfinished() || r.IsTriedAgain() }
	if h.isList() && len(h.Missing) == 0 && !slices.ContainsFunc(h.Checklist.Entries, isOpen) {
		return ""
	}
	return h.Manifest.Again
}

// listResults returns a result for each fault, as a test runner has one for each test.
func (h *Hunt) listResults(whole runfolder.Result) (all []runfolder.Result) {
	seconds := h.Seconds / float64(h.Checklist.Size())
	for _, e := range h.Checklist.Entries {
		if e.Standing == listed.NotApplicable {
			continue
		}
		c, r := h.cellOf(e), whole
		r.Scenario, r.Seconds = line(e.Name()), seconds
		r.Summary = line(cmp.Or(c.Text, c.Look.Sentence()+c.share()))
		r.Story = line(c.Happened()) + ": " + r.Summary
		if facts := c.Facts(); facts != "" && e.Standing == listed.Failed {
			r.Story += "\n" + facts
		}
		r.Report, r.Again = cmp.Or(c.Report, r.Report), cmp.Or(c.Again, r.Again)
		r.Verdict = check.Pass
		switch e.Standing {
		case listed.Failed:
			r.Verdict = check.Fail
			if slices.ContainsFunc(h.Instrumented, func(g huntfolder.Group) bool { return g.Cause == e.Cause }) {
				r.Verdict = check.Unknown
				r.Findings = inDoubt(runfolder.Instruments, r.Summary)
			}
		case listed.LeftOut:
			r.Verdict = check.Unknown
			if !slices.ContainsFunc(h.Failures, func(g huntfolder.Group) bool { return g.Cause == e.Cause }) && h.Verdict == check.Pass { // it is known
				r.Verdict = check.Pass
			}
		case listed.Warned, listed.Known:
			r.Warnings = []runfolder.Warning{{Check: "checklist", Text: r.Story}}
		}
		if e.IsUnfinished() || e.Standing == listed.Unjudged {
			r.IsSkipped = h.Checklist.IsShort && !e.IsOwed()
			r.Verdict = check.Unknown
		}
		if r.IsSkipped {
			r.Verdict = check.Pass
		}
		all = append(all, r)
	}
	return all
}
