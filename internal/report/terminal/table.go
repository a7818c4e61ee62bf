package terminal

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"whitewater/internal/check"
	"whitewater/internal/evidence/writegap"
	"whitewater/internal/runfolder"
)

const (
	tableWidth = 120
	// leastNameWidth leaves room for the longest seed above the names.
	leastNameWidth = 12
	noFigure       = "-"
)

// table lays out the results of several scenarios that have the figures of a Raft cluster.
type table struct {
	seed      uint64
	nameWidth int
	hasHead   map[int]bool // by the number of a part
}

// Tabulate makes a terminal print the figures of a Raft cluster in columns, and the seed only once. The names are those of
// [runfolder.Result.Name]. A single scenario keeps its summary in words, and so do results without such figures.
func Tabulate(t *Terminal, seed uint64, names []string) {
	if len(names) < 2 || t.style.Brief {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.table = &table{seed: seed, nameWidth: leastNameWidth, hasHead: map[int]bool{}}
	for _, name := range names {
		t.table.nameWidth = max(t.table.nameWidth, utf8.RuneCountInString(name))
	}
}

// column is one figure in the table. Its heading has two lines.
type column struct {
	above, below string
	cell         func(runfolder.Result) string
}

func columns() []column {
	return []column{
		{"heartbeats", "a second", func(r runfolder.Result) string { return ifKnown(r.HeartbeatPeak) }},
		{"", "commits", func(r runfolder.Result) string { return ifKnown(r.Committed) }},
		{"election", "churn", churnCell},
		{"without", "a leader", leaderlessCell},
		{"without", "a write", writeGapCell},
	}
}

func (c column) pad(text string) string {
	const leastWidth = len("12.345 s")
	return fmt.Sprintf("  %*s", max(len(c.above), leastWidth), text)
}

// ifKnown formats a figure that is 0 in a result that lacks it.
func ifKnown(n int) string {
	if n == 0 {
		return noFigure
	}
	return strconv.Itoa(n)
}

func churnCell(r runfolder.Result) string {
	if r.Churn == nil {
		return noFigure
	}
	return strconv.Itoa(r.Churn.Elections())
}

func leaderlessCell(r runfolder.Result) string {
	if r.Churn == nil {
		return noFigure
	}
	return r.Churn.LeaderlessText()
}

func writeGapCell(r runfolder.Result) string {
	if r.WriteGap == 0 {
		return noFigure
	}
	return writegap.Text(r.WriteGap)
}

// takes reports whether a result gets a row. Once the table has begun, a run that ended without figures gets one too.
func (t *table) takes(r runfolder.Result) bool {
	hasFigures := r.HeartbeatPeak > 0 || r.Committed > 0 || r.Churn != nil
	return hasFigures || len(t.hasHead) > 0
}

// head returns the headings of the columns for the first row of a part, and "" for later rows. Only the first part shows the seed.
func (t *table) head(part int) string {
	if t.hasHead[part] {
		return ""
	}
	t.hasHead[part] = true
	seed := ""
	if part == 0 {
		seed = fmt.Sprintf("seed %d", t.seed)
	}
	below := fmt.Sprintf("verdict %-*s %6s", t.nameWidth, "scenario", "time")
	above := fmt.Sprintf("%-*s", len(below), seed)
	for _, c := range columns() {
		above += c.pad(c.above)
		below += c.pad(c.below)
	}
	return above + "\n" + below + "\n"
}

// row returns what follows the verdict. The remarks that do not fit get a line of their own.
func (t *table) row(r runfolder.Result) string {
	text := fmt.Sprintf(" %-*s %5.1fs", t.nameWidth, r.Name(), r.Seconds)
	for _, c := range columns() {
		text += c.pad(c.cell(r))
	}
	remarks := t.remarks(r)
	for fitting := len(remarks); fitting > 0; fitting-- {
		longer := text + "  " + oneLine(strings.Join(remarks[:fitting], "; "))
		if verdictWidth+utf8.RuneCountInString(longer) <= tableWidth {
			text = longer
			remarks = remarks[fitting:]
			break
		}
	}
	if len(remarks) > 0 {
		text += "\n      " + oneLine(strings.Join(remarks, "; "))
	}
	return text
}

// remarks returns what the columns do not say about a result.
func (t *table) remarks(r runfolder.Result) []string {
	var words []string
	if r.Verdict == check.Pass {
		words = remarksOnPass(r)
	} else {
		words = []string{withKind(r, headline(r))}
	}
	if r.Try > 1 && r.Seed != t.seed {
		words = append(words, fmt.Sprintf("seed %d", r.Seed))
	}
	return words
}

// remarksOnPass returns the check that caught an expected failure, or else the rest of the summary beside the figures.
func remarksOnPass(r runfolder.Result) []string {
	try := fmt.Sprintf("on try %d", r.Try)
	summary := strings.TrimSuffix(r.Summary, ", "+try)
	if r.Caught != nil {
		summary = "caught by " + r.Caught.By
	}
	figures := figuresInSummary(r)
	isFigure := func(text string) bool { return slices.Contains(figures, text) }
	var words []string
	for part := range strings.SplitSeq(summary, "; ") {
		rest := strings.Join(slices.DeleteFunc(strings.Split(part, ", "), isFigure), ", ")
		if rest != "" {
			words = append(words, rest)
		}
	}
	if r.Try > 1 {
		words = append(words, try)
	}
	return words
}

// figuresInSummary returns the phrases of a summary that the columns replace.
func figuresInSummary(r runfolder.Result) (phrases []string) {
	for kind, n := range r.Load {
		phrases = append(phrases, fmt.Sprintf("%s %d", kind, n))
	}
	if r.Churn != nil {
		phrases = append(phrases, strings.Split(r.Churn.String(), ", ")...)
	}
	for _, f := range r.Findings {
		if f.Check == "heartbeat-rate" && r.HeartbeatPeak > 0 {
			phrases = append(phrases, f.Measured)
		}
	}
	return phrases
}
