package huntpage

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
	"whitewater/internal/network/request"
	"whitewater/internal/report/page"
	"whitewater/internal/runfolder"
)

// The longest lists on the page.
const (
	maxGroups = 40
	maxCounts = 200
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed style.css
	styleCSS string
)

var pageTemplate = template.Must(template.New("hunt").Funcs(template.FuncMap{
	"line": line, "count": count, "digits": digits, "duration": duration, "frequency": frequency,
	"capital": phrase.Capital, "code": withCode,
}).Parse(pageHTML))

// list is the beginning of a list, and the length of the rest.
type list[T any] struct {
	Shown []T
	More  int
}

func cut[T any](all []T, most int) list[T] {
	n := min(len(all), most)
	return list[T]{all[:n], len(all) - n}
}

// failure is a group with its examples.
type failure struct {
	huntfolder.Group
	Example   *example
	Finding   *finding // nil: no fault of the checklist has shown it
	FirstLink string   // to the report of the run that the smallest scenario was made from

	FaultlessLink, BareLink string // to the reports of control runs
}

func (h *Hunt) failures(all []huntfolder.Group) list[failure] {
	groups := cut(all, maxGroups)
	failures := list[failure]{More: groups.More}
	for _, g := range groups.Shown {
		f := failure{Group: g, Example: h.exampleOf(g), Finding: h.findingOf(g)}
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
		"Warnings": cut(h.warnings(), maxGroups), "Known": cut(h.Known, maxGroups), "Unknowns": cut(h.Unknowns, maxGroups),
		"ListWarnings": h.listWarnings(), "WarningCount": h.warningCount(), "Seconds": h.seconds(), "BlindSpots": h.blindSpots(),
		"Continue": h.continuation(), "List": h.listOnPage(), "Properties": h.properties(), "PropertyCounts": h.propertyCounts(),
		"Requests": h.requestRows(false), "FirstRequests": h.requestRows(true), "RequestCounts": h.requestCounts(), "Actions": request.Actions(),
		"Faults": faults, "Idle": idle, "Hit": hit, "Missed": missed, "Charts": h.charts(), "Coverage": h.coverage(),
		"Style": template.CSS(style), "StyleHash": "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'",
	})
}

// split divides counts, which are sorted, into those above 0 and the others.
func split(counts []huntfolder.Count) (some, never list[huntfolder.Count]) {
	i := slices.IndexFunc(counts, func(c huntfolder.Count) bool { return c.Times == 0 })
	if i < 0 {
		i = len(counts)
	}
	return cut(counts[:i], maxCounts), cut(counts[i:], maxCounts)
}
