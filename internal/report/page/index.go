package page

import (
	"cmp"
	_ "embed" // the template
	"html/template"
	"io"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
)

var (
	//go:embed index.html
	indexHTML string
	//go:embed index.css
	indexCSS string
	//go:embed index.js
	indexJS string
)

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
	Examples map[string][]Example // of scenarios that ran many times, by the name of their entry
}

// Total is one figure of the whole run.
type Total struct{ Name, Text string }

// Entry is a scenario in an Index.
type Entry struct {
	Name    string
	Verdict check.Verdict
	Planted bool   // a check caught the failure that the scenario expects
	Story   string // one sentence
	Summary string // shown if Story is empty
	Seconds float64
	Seed    uint64
	Again   string // the command that runs it again
	Link    string // link to the report; "": there is none

	description    string
	expectsFailure bool
	neverBegan     bool
	figures        view.Figures
	strip          *strip // nil: nobody has led, and there were no faults
}

// Example stands for the runs of a scenario that did not pass for the same reason. Its link may be empty.
type Example struct{ Title, Story, Again, Link string }

// EntryOf returns the entry of a result, without its link.
func EntryOf(r runfolder.Result) Entry {
	return Entry{
		Name: r.Name(), Verdict: r.Verdict, Planted: r.Caught != nil, Story: r.Story, Summary: r.Summary, Seconds: r.Seconds, Seed: r.Seed, Again: r.Again,
		description: r.Description, expectsFailure: r.ExpectsFailure, neverBegan: runfolder.NeverBegan(r), figures: view.FiguresOf(r), strip: drawStrip(r),
	}
}

// section is a part of the table.
type section struct {
	ID      string
	Heading string
	Class   string // pass, fail or unknown: its colour
	Mark    string
	Rows    []*row
}

// The positions of the sections.
const (
	failedSection = iota
	unknownSection
	passedSection
	caughtSection
	notRunSection
)

func sectionOf(e Entry) int {
	switch {
	case e.neverBegan:
		return notRunSection
	case e.Verdict == check.Fail:
		return failedSection
	case e.Verdict != check.Pass:
		return unknownSection
	case e.Planted: // its story tells of lost writes and broken rules
		return caughtSection
	}
	return passedSection
}

// WriteIndex writes the table of the scenarios of a run. Those that did not pass come first.
func WriteIndex(w io.Writer, index Index) error {
	sections := []section{
		{ID: "failed", Heading: "Failed", Class: "fail", Mark: "✗"},
		{ID: "unknown", Heading: "Unknown", Class: "unknown", Mark: "?"},
		{ID: "passed", Heading: "Passed", Class: "pass", Mark: "✓"},
		{ID: "caught", Heading: "Expected failures, caught", Class: "pass", Mark: "✓"},
		{ID: "not-run", Heading: "Not run", Class: "unknown", Mark: "?"},
	}
	t := newTable(slices.SortedStableFunc(slices.Values(index.Entries), func(a, b Entry) int { return cmp.Compare(a.Name, b.Name) }))
	for _, r := range t.rows {
		s := &sections[sectionOf(r.Entry)]
		s.Rows = append(s.Rows, r)
	}
	if len(sections[caughtSection].Rows) > 0 {
		sections[passedSection].Heading = "Correct nodes, passed"
	}
	count := func(position int) int { return len(sections[position].Rows) }
	values := map[string]any{
		"Index": index, "Table": t, "Class": "pass",
		"Failed": count(failedSection), "Unknown": count(unknownSection) + count(notRunSection), "Passed": count(passedSection) + count(caughtSection),
	}
	if count(failedSection) > 0 {
		values["Class"] = "fail"
	} else if values["Unknown"] != 0 {
		values["Class"] = "unknown"
	}
	sections = slices.DeleteFunc(sections, func(s section) bool { return len(s.Rows) == 0 })
	style := styleCSS + indexCSS + t.rules(sections)
	values["Sections"] = sections
	values["Style"], values["StyleHash"] = template.CSS(style), hash(style)
	values["Script"], values["ScriptHash"] = template.JS(indexJS), hash(indexJS)
	return indexTemplate.Execute(w, values)
}
