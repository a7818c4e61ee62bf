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
	"whitewater/internal/campaign/huntfolder"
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
	huntfolder.Group
	Example   *example
	Finding   *listpage.Finding // nil: no fault of the checklist has shown it
	FirstLink string            // to the report of the run that the smallest scenario was made from

	FaultlessLink, BareLink string // to the reports of control runs
}

func (h *Hunt) failures(all []huntfolder.Group) brief.List[failure] {
	groups := brief.Cut(all, maxGroups)
	failures := brief.List[failure]{More: groups.More}
	for _, g := range groups.Shown {
		f := failure{Group: g, Example: h.exampleOf(g), Finding: h.list().FindingOf(g)}
		if g.Failure != nil && g.Failure.Best().Report != g.Failure.Found.Report {
			_, f.FirstLink = h.locate(g.Cause, g.Failure.Found.Report)
		}
		if c := g.Control; c != nil {
			_, f.FaultlessLink = h.locate(g.Cause, filepath.Join(c.Faultless.Folder, runfolder.ReportFile))
			_, f.BareLink = h.locate(g.Cause, filepath.Join(c.Bare.Folder, runfolder.ReportFile))
		}
		failures.Shown = append(failures.Shown, f)
	}
	return failures
}

// WritePage writes the page. Its links work if it is saved at PagePath.
func (h *Hunt) WritePage(w io.Writer) error {
	faults, idle := split(h.Faults)
	hit, missed := split(h.Points)
	style := page.Style() + styleCSS
	sum := sha256.Sum256([]byte(style))
	return pageTemplate.Execute(w, map[string]any{
		"Hunt": h, "Name": h.name(), "Headline": h.headline(), "Missing": h.MissingText(h.Manifest), "Remarks": h.remarks(),
		"Failures": h.failures(h.Failures), "InDoubt": h.failures(h.InDoubt), "Instrumented": h.failures(h.Instrumented),
		"Warnings": brief.Cut(h.warnings(), maxGroups), "Known": brief.Cut(h.Known, maxGroups), "Unknowns": brief.Cut(h.Unknowns, maxGroups),
		"ListWarnings": h.list().Warned(), "WarningCount": h.warningCount(), "Seconds": h.seconds(), "BlindSpots": h.list().BlindSpots(),
		"Continue": h.continuation(), "List": h.list().OnPage(), "Properties": h.properties(), "PropertyCounts": h.propertyCounts(),
		"Requests": h.requestRows(false), "FirstRequests": h.requestRows(true), "RequestCounts": h.requestCounts(), "Actions": request.Actions(),
		"Faults": faults, "Idle": idle, "Hit": hit, "Missed": missed, "Charts": h.charts(), "Coverage": h.coverage(),
		"Style": template.CSS(style), "StyleHash": "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'",
	})
}

// split divides counts, which are sorted, into those above 0 and the others.
func split(counts []huntfolder.Count) (some, never brief.List[huntfolder.Count]) {
	i := slices.IndexFunc(counts, func(c huntfolder.Count) bool { return c.Times == 0 })
	if i < 0 {
		i = len(counts)
	}
	return brief.Cut(counts[:i], brief.MaxRows), brief.Cut(counts[i:], brief.MaxRows)
}

// continuation returns the command that goes on; "" for a list that has nothing left to try.
func (h *Hunt) continuation() string {
	isOpen := func(r listed.Result) bool { return r.IsUnfinished() || r.IsTriedAgain() }
	if h.isList() && len(h.Missing) == 0 && !slices.ContainsFunc(h.Checklist.Entries, isOpen) {
		return ""
	}
	return h.Manifest.Again
}
