package page

import (
	"cmp"
	_ "embed" // the template
	"html/template"
	"io"
	"slices"
	"time"

	"whitewater/internal/check"
)

//go:embed index.html
var indexHTML string

var indexTemplate = template.Must(template.New("index").Funcs(functions).Parse(indexHTML))

// Index is a run of several scenarios.
type Index struct {
	NoSeed  bool // the entries are histories of other programs
	Seed    uint64
	Started time.Time
	Took    time.Duration
	Entries []Entry

	Warnings []string // one line each, with its scenario
	Totals   []Total
}

// Total is one figure of the whole run.
type Total struct{ Name, Text string }

// Entry is a scenario in an Index.
type Entry struct {
	Name    string
	Verdict check.Verdict
	Planted bool   // a check caught a planted bug
	Story   string // one sentence
	Summary string // shown if Story is empty
	Seconds float64
	Seed    uint64
	Again   string // the command that runs it again
	Link    string // link to the report; "": there is none
}

// group is the scenarios with one verdict.
type group struct {
	Word, Class string
	Entries     []Entry
}

// WriteIndex writes the list of the reports of a run. Scenarios that did not pass come first.
func WriteIndex(w io.Writer, index Index) error {
	groups := []group{{Word: "failed", Class: "fail"}, {Word: "unknown", Class: "unknown"}, {Word: "passed", Class: "pass"}}
	for _, e := range index.Entries {
		i := slices.Index([]check.Verdict{check.Fail, "", check.Pass}, e.Verdict)
		if i < 0 {
			i = 1
		}
		groups[i].Entries = append(groups[i].Entries, e)
	}
	class := "pass"
	for _, g := range slices.Backward(groups) {
		if len(g.Entries) > 0 {
			class = g.Class
		}
		slices.SortStableFunc(g.Entries, func(a, b Entry) int { return cmp.Compare(a.Name, b.Name) })
	}
	return indexTemplate.Execute(w, map[string]any{
		"Index": index, "Groups": groups, "Sections": sections(groups), "Class": class,
		"Style": template.CSS(styleCSS), "StyleHash": hash(styleCSS),
	})
}

// section is a list of scenarios on the page.
type section struct {
	ID string
	group
}

// sections gives the caught bugs a list of their own, because their stories tell of lost writes and broken rules.
func sections(groups []group) (all []section) {
	caught := section{"caught", group{Word: "broken on purpose, and caught", Class: "pass"}}
	for _, g := range groups {
		rest := section{g.Class, group{Word: g.Word, Class: g.Class}}
		for _, e := range g.Entries {
			if e.Planted && e.Verdict == check.Pass {
				caught.Entries = append(caught.Entries, e)
			} else {
				rest.Entries = append(rest.Entries, e)
			}
		}
		all = append(all, rest)
	}
	return append(all, caught)
}
