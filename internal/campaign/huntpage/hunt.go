package huntpage

import (
	"cmp"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
)

const (
	maxScenarioBytes = 8 << 10
	maxTextRunes     = 400
)

// Hunt is a hunt's folder, read for showing it.
type Hunt struct {
	huntfolder.Summary
	Manifest huntfolder.Manifest
	dir      string
}

// Read reads and judges a hunt.
func Read(folder *huntfolder.Folder) (*Hunt, error) {
	summary, err := folder.Summary()
	if err != nil {
		return nil, err
	}
	return &Hunt{summary, folder.Manifest, folder.Dir}, nil
}

// PagePath returns where the page belongs.
func (h *Hunt) PagePath() string { return filepath.Join(h.dir, huntfolder.PageFile) }

// headline says what the verdict means.
func (h *Hunt) headline() string {
	switch {
	case h.Verdict == check.Fail && h.isList():
		return count(len(h.Failures), "finding") + " in a list of " + count(h.Checklist.Size(), "fault")
	case h.Verdict == check.Pass && h.isList():
		return count(h.Checklist.Size(), "fault") + ": " + h.listCounts()
	case h.Verdict == check.Fail:
		return count(len(h.Failures), "distinct failure") + " in " + count(h.Runs, "run")
	case h.Verdict != check.Pass:
		return line(h.Reason)
	case len(h.Known) > 0:
		return "no new failure in " + count(h.Runs, "run")
	}
	return "no failure in " + count(h.Runs, "run")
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
func (h *Hunt) exampleOf(g huntfolder.Group) *example {
	if g.Failure == nil {
		return nil
	}
	best := g.Failure.Best()
	e := &example{Title: smallest, Size: fmt.Sprintf("%s, %s, %.1f s", count(best.Faults, "fault"), count(best.Clients, "client"), best.Seconds)}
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
		e.Size += " (" + line(strings.Join(best.OtherCauses, " | ")) + ")"
	}
	if best.Tried > 1 && 2*best.Failed <= best.Tried {
		e.Size += "; run it several times, or hunt again with a longer --shrink-for"
	}
	e.Report, e.ReportLink = h.locate(g.Cause, best.Report)
	if path, link := h.locate(g.Cause, best.Scenario); path != "" {
		e.Source, e.Text = link, beginning(path)
		if strings.HasPrefix(path, "-") {
			path = "./" + path
		}
		e.Command = best.Command + " " + shell.Quote(path)
	}
	return e
}

// locate returns the path and the relative URL of a file of a failure, if it is a regular file inside that failure's folder.
func (h *Hunt) locate(cause, name string) (path, link string) {
	dir := huntfolder.FailurePath(cause)
	root, err := os.OpenRoot(filepath.Join(h.dir, dir))
	if err != nil {
		return "", ""
	}
	defer root.Close()
	if info, err := root.Stat(name); err != nil || !info.Mode().IsRegular() {
		return "", ""
	}
	return filepath.Join(h.dir, dir, name), (&url.URL{Path: filepath.Join(dir, name)}).EscapedPath()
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
func frequency(g huntfolder.Group) string {
	return fmt.Sprintf("in %s, first in run %d after %s", count(g.Runs, "run"), g.First, duration(g.At))
}

// line makes one short, printable line of text that may come from the system's output.
func line(text string) string { return lineOfAtMost(text, maxTextRunes) }

// headline is a [line] with room for the output of a crashed service, which often comes last and names the cause.
func headline(text string) string { return lineOfAtMost(text, 2*maxTextRunes) }

func lineOfAtMost(text string, most int) string {
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }), " ")
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return text
}

// count is [plural.Count] with grouped digits.
func count(n int, noun string) string {
	return digits(n) + " " + plural.Noun(n, noun)
}

// digits groups the digits of a count by three.
func digits(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s,%03d", digits(n/1000), n%1000)
}

// duration returns at most two units, as in "7.5 s", "2 min 5 s" and "8 h".
func duration(seconds float64) string {
	d := time.Duration(seconds * float64(time.Second)).Round(100 * time.Millisecond)
	if d < time.Minute {
		return fmt.Sprintf("%g s", d.Seconds())
	}
	if d = d.Round(time.Second); d < time.Hour {
		return strings.TrimSuffix(fmt.Sprintf("%d min %d s", d/time.Minute, d%time.Minute/time.Second), " 0 s")
	}
	d = d.Round(time.Minute)
	return strings.TrimSuffix(fmt.Sprintf("%d h %d min", d/time.Hour, d%time.Hour/time.Minute), " 0 min")
}

// name returns the system's name.
func (h *Hunt) name() string { return cmp.Or(line(h.Manifest.System), "the system") }
