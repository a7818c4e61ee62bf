package campaignview

import (
	"crypto/sha256"
	_ "embed" // the template and its style
	"encoding/base64"
	"html/template"
	"io"
	"path/filepath"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/listpage"
	"whitewater/internal/network/request"
	"whitewater/internal/report/brief"
	"whitewater/internal/report/page"
	"whitewater/internal/runfolder"
)

// maxGroups limits the failures and the warnings on the page.
const maxGroups = 40

var (
	//go:embed page.html
	pageHTML string
	//go:embed style.css
	styleCSS string
)

var pageTemplate = template.Must(template.New("hunt").Funcs(template.FuncMap{
	"line": brief.Line, "count": brief.Count, "digits": brief.Digits, "duration": brief.Duration, "frequency": frequency,
	"capital": phrase.Capital, "code": withCode,
}).Parse(listpage.Templates() + pageHTML))

// failure is a group with its examples.
type failure struct {
	campaignfolder.Group
	Example   *example
	Finding   *listpage.Finding // nil: no fault of the checklist has shown it
	FirstLink string            // to the report of the run that the smallest scenario was made from

	FaultlessLink, BareLink string // to the reports of control runs
}

func (v *View) failures(all []campaignfolder.Group) brief.List[failure] {
	groups := brief.Cut(all, maxGroups)
	failures := brief.List[failure]{More: groups.More}
	for _, g := range groups.Shown {
		f := failure{Group: g, Example: v.exampleOf(g), Finding: v.list().FindingOf(g)}
		if g.Failure != nil && g.Failure.Best().Report != g.Failure.Found.Report {
			_, f.FirstLink = v.locate(g.Cause, g.Failure.Found.Report)
		}
		if c := g.Control; c != nil {
			_, f.FaultlessLink = v.locate(g.Cause, filepath.Join(c.Faultless.Folder, runfolder.ReportFile))
			_, f.BareLink = v.locate(g.Cause, filepath.Join(c.Bare.Folder, runfolder.ReportFile))
		}
		failures.Shown = append(failures.Shown, f)
	}
	return failures
}

// WritePage writes the page. Its links work if it is saved at PagePath.
func (v *View) WritePage(w io.Writer) error {
	faults, idle := split(v.Faults)
	hit, missed := split(v.Points)
	style := page.Style() + styleCSS
	sum := sha256.Sum256([]byte(style))
	return pageTemplate.Execute(w, map[string]any{
		"Hunt": v, "Name": v.name(), "Headline": v.headline(), "Missing": v.MissingText(v.Manifest), "Remarks": v.remarks(),
		"Failures": v.failures(v.Failures), "InDoubt": v.failures(v.InDoubt), "Instrumented": v.failures(v.Instrumented),
		"Warnings": brief.Cut(v.warnings(), maxGroups), "Known": brief.Cut(v.Known, maxGroups), "Unknowns": brief.Cut(v.Unknowns, maxGroups),
		"ListWarnings": v.list().Warned(), "WarningCount": v.warningCount(), "Seconds": v.seconds(), "BlindSpots": v.list().BlindSpots(),
		"Continue": v.continuation(), "List": v.list().OnPage(), "Properties": v.properties(), "PropertyCounts": v.propertyCounts(),
		"Requests": v.requestRows(false), "FirstRequests": v.requestRows(true), "RequestCounts": v.requestCounts(), "Actions": request.Actions(),
		"Faults": faults, "Idle": idle, "Hit": hit, "Missed": missed, "Charts": v.charts(), "Coverage": v.coverage(),
		"Style": template.CSS(style), "StyleHash": "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'",
	})
}

// split divides counts, which are sorted, into those above 0 and the others.
func split(counts []campaignfolder.Count) (some, never brief.List[campaignfolder.Count]) {
	i := slices.IndexFunc(counts, func(c campaignfolder.Count) bool { return c.Times == 0 })
	if i < 0 {
		i = len(counts)
	}
	return brief.Cut(counts[:i], brief.MaxRows), brief.Cut(counts[i:], brief.MaxRows)
}

// continuation returns the command that goes on; "" for a list that has nothing left to try.
func (v *View) continuation() string {
	isOpen := func(r listed.Result) bool { return r.IsUnfinished() || r.IsTriedAgain() }
	if v.isList() && len(v.Missing) == 0 && !slices.ContainsFunc(v.Checklist.Entries, isOpen) {
		return ""
	}
	return v.Manifest.Again
}
