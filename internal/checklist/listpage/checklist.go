package listpage

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/plan"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// List is a campaign's folder, read for showing its checklist. Its Checklist is nil if the campaign has none.
type List struct {
	campaignfolder.Summary
	Manifest  campaignfolder.Manifest
	Dir       string
	Histories Histories
	ExampleOf func(campaignfolder.Group) Example
}

// Example is the run that shows a failure best. Fields are empty if the folder lacks their file.
type Example struct {
	Report, Link string // the path and the relative URL of its report
	Again        string
}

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
	History      brief.List[step]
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

func (l *List) cellOf(e listed.Result) listCell {
	c := listCell{Result: e, Look: lookAt(e), History: l.Histories[e.Name()]}
	c.Text = strings.TrimPrefix(e.Text, plan.FindCommand+": ") // the text names the test or the command
	if i := slices.IndexFunc(l.Failures, func(g campaignfolder.Group) bool { return g.Cause == e.Cause }); i >= 0 {
		example := l.ExampleOf(l.Failures[i])
		c.Report, c.Link, c.Again = example.Report, example.Link, example.Again
	}
	if !filepath.IsLocal(e.Folder) {
		return c
	}
	report := filepath.Join(e.Folder, runfolder.ReportFile)
	if _, err := os.Stat(filepath.Join(l.Dir, report)); err == nil {
		c.Report, c.Link = filepath.Join(l.Dir, report), (&url.URL{Path: report}).EscapedPath()
		c.Again = e.Command + " " + shell.Quote(filepath.Join(l.Dir, e.Folder, runfolder.ScenarioFile))
	}
	if filepath.IsLocal(e.Scenario) {
		c.Again = e.Command + " " + shell.Quote(filepath.Join(l.Dir, e.Folder, e.Scenario))
	}
	return c
}

// rows returns the rows with the effects first, then those of links, and then those of services.
func (l *List) rows() (rows []*listRow) {
	byName := map[[2]string]*listRow{}
	for _, e := range l.Checklist.Entries {
		name := [2]string{e.Place, e.Subject}
		if byName[name] == nil {
			byName[name] = &listRow{Place: brief.Line(e.Place), Subject: brief.Line(e.Subject)}
			rows = append(rows, byName[name])
		}
		byName[name].Cells = append(byName[name].Cells, l.cellOf(e))
	}
	section := func(r *listRow) int {
		return slices.Index([]string{listed.OfConnections, listed.OfService, listed.OfFirstStart}, r.Subject)
	}
	slices.SortStableFunc(rows, func(a, b *listRow) int {
		return cmp.Or(cmp.Compare(section(a), section(b)), cmp.Compare(a.Place, b.Place), cmp.Compare(a.Subject, b.Subject))
	})
	return rows
}

func (l *List) cellsWith(standings ...listed.Standing) (all []listCell) {
	for _, e := range l.Checklist.Entries {
		if slices.Contains(standings, e.Standing) {
			all = append(all, l.cellOf(e))
		}
	}
	return all
}

// Share says how much of the list a hunt has tried.
func (l *List) Share() string {
	return fmt.Sprintf("%s of the checklist's %s tried", brief.Digits(l.Checklist.Tried()), brief.Count(l.Checklist.Size(), "fault"))
}

// Remarks says which faults of the list were not tried in full.
func (l *List) Remarks() (notes []string) {
	if l.Checklist == nil {
		return nil
	}
	notes = l.notesOfLimits()
	var idle, ofLinks []string
	for _, e := range l.Checklist.Entries {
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
		notes = append(notes, "these faults found nothing to act on, and are not counted: "+brief.FirstFew(idle))
	}
	return notes
}
