package campaignview

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// maxWarnings limits the warnings in a terminal.
const maxWarnings = 8

// warning is a group of warnings as it is shown.
type warning struct {
	Check, Text  string
	When         string // how often, and after which faults
	Report, Link string // path and relative URL; "": there is none
}

func (v *View) warnings() (all []warning) {
	for _, g := range v.Warnings {
		w := warning{Check: brief.Line(g.Check), Text: brief.Headline(g.Text), When: frequency(campaignfolder.Group{Runs: g.Runs, First: g.First, At: g.At})}
		if len(g.After) > 0 {
			w.When += "; after " + brief.Line(strings.Join(g.After, ", "))
		}
		report := filepath.Join(g.Folder, runfolder.ReportFile)
		if _, err := os.Stat(filepath.Join(v.dir, report)); g.Folder != "" && err == nil {
			w.Report, w.Link = filepath.Join(v.dir, report), (&url.URL{Path: report}).EscapedPath()
		}
		all = append(all, w)
	}
	return all
}

// warningCount counts the distinct warnings, with or without a fault of the checklist.
func (v *View) warningCount() int { return len(v.list().Warned()) + len(v.Warnings) }

// resultWarnings returns the warnings in the form that a scenario's result has.
func (v *View) resultWarnings() (all []runfolder.Warning) {
	if !v.isList() {
		for _, c := range v.list().Warned() {
			all = append(all, runfolder.Warning{Check: "checklist", Text: brief.Line(c.Happened()) + ": " + brief.Headline(c.Text)})
		}
	}
	for _, w := range brief.Cut(v.warnings(), maxGroups).Shown {
		all = append(all, runfolder.Warning{Check: w.Check, Text: fmt.Sprintf("%s (%s)", w.Text, w.When)})
	}
	return all
}
