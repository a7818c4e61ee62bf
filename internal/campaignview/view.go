package campaignview

import (
	"cmp"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listpage"
	"whitewater/internal/report/brief"
)

const maxScenarioBytes = 8 << 10

// View is the folder of a hunt or a checklist, read for showing it.
type View struct {
	campaignfolder.Summary
	Manifest  campaignfolder.Manifest
	AllRuns   int // with those that a checklist has discarded
	dir       string
	histories listpage.Histories
}

// Read reads and judges a campaign.
func Read(folder *campaignfolder.Folder) (*View, error) {
	summary, err := folder.Summary()
	if err != nil {
		return nil, err
	}
	histories, err := listpage.ReadHistories(folder, summary.Checklist)
	if err != nil {
		return nil, err
	}
	allRuns, err := folder.CountAllRuns()
	if err != nil {
		return nil, err
	}
	return &View{Summary: summary, Manifest: folder.Manifest, AllRuns: allRuns, dir: folder.Dir, histories: histories}, nil
}

// PagePath returns where the page belongs.
func (v *View) PagePath() string { return filepath.Join(v.dir, campaignfolder.PageFile) }

// headline says what the verdict means.
func (v *View) headline() string {
	switch {
	case v.Verdict == check.Fail && v.isList():
		return brief.Count(len(v.Failures), "finding") + " in a list of " + brief.Count(v.Checklist.Size(), "fault")
	case v.Verdict == check.Pass && v.isList():
		return brief.Count(v.Checklist.Size(), "fault") + ": " + v.list().Counts()
	case v.Verdict == check.Fail:
		return brief.Count(len(v.Failures), "distinct failure") + " in " + brief.Count(v.Runs, "run")
	case v.Verdict != check.Pass:
		return brief.Line(v.Reason)
	case len(v.Known) > 0:
		return "no new failure in " + brief.Count(v.Runs, "run")
	}
	return "no failure in " + brief.Count(v.Runs, "run")
}

// Titles of examples.
const (
	smallest  = "smallest scenario"
	notShrunk = "scenario, not shrunk"
)

// example is a failing scenario as it is shown. Fields are empty if the folder lacks their file.
type example struct {
	Title              string // smallest or notShrunk
	Size               string // its faults, clients and seconds, and how often it fails
	Text               string
	Command            string
	Report             string // path
	ReportLink, Source string // relative URLs of the report and the scenario
}

// Lines counts the lines of the scenario.
func (e *example) Lines() int { return strings.Count(strings.TrimSpace(e.Text), "\n") + 1 }

// IsLong reports whether the scenario would push the rest of the page out of view. Long lines wrap, so the bytes count too.
func (e *example) IsLong() bool {
	const mostLines, mostBytes = 10, 800
	return e.Lines() > mostLines || len(e.Text) > mostBytes
}

// exampleOf returns the best example of a group, or nil.
func (v *View) exampleOf(g campaignfolder.Group) *example {
	if g.Failure == nil {
		return nil
	}
	best := g.Failure.Best()
	e := &example{Title: smallest, Size: fmt.Sprintf("%s, %s, %.1f s", brief.Count(best.Faults, "fault"), brief.Count(best.Clients, "client"), best.Seconds)}
	if g.Failure.Smallest == nil {
		e.Title = notShrunk
	}
	if best.Tried > 1 {
		e.Size += fmt.Sprintf("; fails in %d of %s", best.Failed, plural.Count(best.Tried, "run"))
	}
	if best.Otherwise > 0 {
		e.Size += fmt.Sprintf(", and in %d more with another cause", best.Otherwise)
	}
	if len(best.OtherCauses) > 0 {
		e.Size += " (" + brief.Line(strings.Join(best.OtherCauses, " | ")) + ")"
	}
	if best.Tried > 1 && 2*best.Failed <= best.Tried {
		e.Size += "; run it several times, or hunt again with a longer --shrink-for"
	}
	e.Report, e.ReportLink = v.locate(g.Cause, best.Report)
	if path, link := v.locate(g.Cause, best.Scenario); path != "" {
		e.Source, e.Text = link, beginning(path)
		if strings.HasPrefix(path, "-") {
			path = "./" + path
		}
		e.Command = best.Command + " " + shell.Quote(path)
	}
	return e
}

// locate returns the path and the relative URL of a file of a failure, if it is a regular file inside that failure's folder.
func (v *View) locate(cause, name string) (path, link string) {
	dir := campaignfolder.FailurePath(cause)
	root, err := os.OpenRoot(filepath.Join(v.dir, dir))
	if err != nil {
		return "", ""
	}
	defer root.Close()
	if info, err := root.Stat(name); err != nil || !info.Mode().IsRegular() {
		return "", ""
	}
	return filepath.Join(v.dir, dir, name), (&url.URL{Path: filepath.Join(dir, name)}).EscapedPath()
}

// beginning returns the text of a scenario, as far as it is shown.
func beginning(path string) string {
	file, err := os.Open(path)
	if err != nil {
		return err.Error()
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, maxScenarioBytes+1))
	if err != nil {
		return err.Error()
	}
	if len(text) > maxScenarioBytes {
		text = append(text[:maxScenarioBytes], "\n# … the file has more"...)
	}
	return strings.TrimRight(strings.ToValidUTF8(string(text), "\uFFFD"), "\r\n")
}

// frequency says how often and how soon the runs of a group occurred.
func frequency(g campaignfolder.Group) string {
	return fmt.Sprintf("in %s, first in run %d after %s", brief.Count(g.Runs, "run"), g.First, brief.Duration(g.At))
}

// name returns the system's name.
func (v *View) name() string { return cmp.Or(brief.Line(v.Manifest.System), "the system") }

// list returns the view of the checklist.
func (v *View) list() *listpage.List {
	return &listpage.List{Summary: v.Summary, Manifest: v.Manifest, Dir: v.dir, Histories: v.histories, ExampleOf: v.exampleForList}
}

func (v *View) exampleForList(g campaignfolder.Group) listpage.Example {
	e := v.exampleOf(g)
	if e == nil {
		return listpage.Example{}
	}
	return listpage.Example{Report: e.Report, Link: e.ReportLink, Again: e.Command}
}
