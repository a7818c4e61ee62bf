package page

import (
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

// summary holds the values that are computed from a run for the template.
type summary struct {
	Failed, Open, Passed, Allowed, NotObserved []view.Check
	Word                                       string // the verdict for a reader
	Class                                      string // pass, fail or unknown: its colour
	Counts                                     string // numbers of operations by outcome, as text
	Headline, Details                          string // the two parts of the story
	LostTogether                               []lostTogether
}

// lostTogether is a group of lost writes that were last seen in the same logs at the same times.
type lostTogether struct {
	Seen   string
	Writes []view.LostWrite
}

func groupLost(lost []view.LostWrite) []lostTogether {
	var groups []lostTogether
	for _, w := range lost {
		i := slices.IndexFunc(groups, func(g lostTogether) bool { return g.Seen == w.Seen })
		if i < 0 {
			i, groups = len(groups), append(groups, lostTogether{Seen: w.Seen})
		}
		groups[i].Writes = append(groups[i].Writes, w)
	}
	return groups
}

func summarize(run *view.Run) summary {
	s := summary{Word: "Unknown", Class: "unknown"}
	for _, c := range run.Checks {
		switch c.Verdict {
		case check.Pass:
			s.Passed = append(s.Passed, c)
		case check.Fail:
			s.Failed = append(s.Failed, c)
		case check.NotObserved:
			s.NotObserved = append(s.NotObserved, c)
		case check.Allowed:
			s.Allowed = append(s.Allowed, c)
		default:
			s.Open = append(s.Open, c)
		}
	}
	switch {
	case run.CaughtBy != "" && run.Verdict == check.Pass && run.PlantedBug != "":
		s.Word, s.Class = "Planted bug found, as expected", "pass"
	case run.CaughtBy != "" && run.Verdict == check.Pass:
		s.Word, s.Class = "Expected failure caught", "pass"
	case run.Verdict == check.Pass:
		s.Word, s.Class = "Passed", "pass"
	case run.Verdict == check.Fail:
		s.Word, s.Class = "Failed", "fail"
	case run.Unknown != "":
		s.Word += ", " + run.Unknown
	}
	s.Counts, s.LostTogether = countOperations(run), groupLost(run.Lost)
	s.Headline, s.Details = splitStory(run)
	return s
}

// splitStory ends the headline of an unknown run at the last colon or semicolon that fits, because its reason can be a long chain of errors.
// The story of a failure stays whole: it names the fault at its end.
func splitStory(run *view.Run) (headline, details string) {
	const longest = 160
	if run.Verdict == check.Unknown && len(run.Story) > longest {
		for end := longest - 1; end > 0; end-- {
			if sign := run.Story[end : end+2]; (sign == ": " || sign == "; ") && strings.Count(run.Story[:end], "`")%2 == 0 {
				return run.Story[:end] + ".", run.Story[end+2:]
			}
		}
	}
	return run.Story, ""
}

// countOperations returns a text such as "950 acknowledged, 12 without an answer". The harness's final reads are not counted.
func countOperations(run *view.Run) string {
	counts := map[load.Outcome]int{}
	for _, op := range run.Operations {
		if !op.Final {
			counts[op.Outcome]++
		}
	}
	acknowledged := 0
	for _, n := range run.Acknowledged {
		acknowledged += n
	}
	parts := []string{fmt.Sprintf("%d acknowledged", acknowledged)}
	if n := max(run.Refused, counts[load.Failed]); n > 0 {
		parts = append(parts, fmt.Sprintf("%d refused", n))
	}
	if n := max(run.Unanswered, counts[load.Unknown]); n > 0 {
		parts = append(parts, fmt.Sprintf("%d without an answer", n))
	}
	return strings.Join(parts, ", ")
}

// shownLost is how many lost writes of a group are visible before the reader expands the list.
const shownLost = 5

// splitAtCode splits a text at its backticks, if they come in pairs.
func splitAtCode(text string) []string {
	if strings.Count(text, "`")%2 == 1 {
		return []string{text}
	}
	return strings.Split(text, "`")
}

var functions = template.FuncMap{
	"seconds":      func(d time.Duration) string { return fmt.Sprintf("%.2f s", d.Seconds()) },
	"milliseconds": func(d time.Duration) string { return fmt.Sprintf("%.3f s", d.Seconds()) },
	"first":        func(lost []view.LostWrite) []view.LostWrite { return lost[:min(len(lost), shownLost)] },
	"others":       func(lost []view.LostWrite) []view.LostWrite { return lost[min(len(lost), shownLost):] },
	"count":        plural.Count[int],
	"noun":         plural.Noun[int],
	"drawPlot":     drawPlot,
	"drawCycle":    drawCycle,
	"drawSequence": drawSequence,
	"drawServices": drawServices,
	"splitAtCode":  splitAtCode,
	"odd":          func(i int) bool { return i%2 == 1 },
	"lasted":       func(from, to time.Duration) string { return fmt.Sprintf("%.0f ms", 1000*(to-from).Seconds()) },
	"number":       func(d time.Duration) float64 { return d.Seconds() },
	"colourOf": func(run *view.Run, node string) int {
		const colours = 9 // of style.css
		return 1 + slices.IndexFunc(run.Nodes, func(n view.Node) bool { return n.ID == node })%colours
	},
	"sentence": func(s string) string {
		if s == "" || len(s) > 1 && s[1] >= '0' && s[1] <= '9' { // do not capitalize a node name such as n1
			return s
		}
		return strings.ToUpper(s[:1]) + s[1:]
	},
	"date": func(t time.Time) string { return t.Format("2 January 2006, 15:04:05 MST") },
}
