package terminal

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"golang.org/x/term"

	"whitewater/internal/base/phrase"
	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

const (
	redrawInterval  = 200 * time.Millisecond
	longestSilence  = 10 * time.Second // of a wait for a service, in plain text
	defaultWidth    = 80
	verdictWidth    = 7
	leastCounted    = 5                // fewer scenarios are seen at a glance
	outlookInterval = 30 * time.Second // in plain text
)

// Style is what an output can show. The zero value is plain text.
type Style struct {
	Live  bool // lines can be redrawn
	Color bool
	Width int  // columns; 0: unlimited
	Brief bool // only the verdicts, and no totals at the end
}

// StyleOf returns the style for an output. It reads TERM and NO_COLOR from getenv.
func StyleOf(out *os.File, getenv func(string) string) Style {
	if !term.IsTerminal(int(out.Fd())) || getenv("TERM") == "dumb" {
		return Style{}
	}
	width, _, err := term.GetSize(int(out.Fd()))
	if err != nil || width <= 0 {
		width = defaultWidth
	}
	return Style{Live: true, Color: getenv("NO_COLOR") == "", Width: width}
}

// Terminal prints the progress and the results of a run. It is safe for concurrent use.
type Terminal struct {
	style Style

	mu      sync.Mutex // guards the fields below
	out     io.Writer
	running []line      // running scenarios, in the order in which they started
	drawn   int         // lines on the screen that the next redraw replaces
	last    time.Time   // time of the last redraw
	skipped int         // scenarios that were asked for and cannot run
	planned int         // scenarios, if they are counted
	begun   []string    // their names, in order
	err     error       // first error of out
	silence *time.Timer // see watchSilence
	counts  string      // of a series, drawn below the running scenarios; "": this is none
	parts   parts
	table   *table // nil: every row is in words
}

type line struct {
	name     string
	count    string // such as 17/60
	since    time.Time
	progress stage.Progress

	silentSince time.Time // when its present wait began, or was last printed
	printedWait string
	told        time.Time // when its outlook was last printed
}

// NewTerminal returns a Terminal that writes to out.
func NewTerminal(out io.Writer, style Style) *Terminal { return &Terminal{out: out, style: style} }

// Planned says how many scenarios will start, so that each can be shown with its number. Of many scenarios, plain text
// shows only the results.
func (t *Terminal) Planned(n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.planned = n
}

// Started adds a running scenario.
func (t *Terminal) Started(name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	l := line{name: name, since: time.Now()}
	if t.hasMany() && !slices.Contains(t.begun, name) { // another try keeps its number
		t.begun = append(t.begun, name)
	}
	if t.hasMany() {
		l.count = fmt.Sprintf("%d/%d", slices.Index(t.begun, name)+1, t.planned)
	}
	t.running = append(t.running, l)
	switch {
	case t.style.Live:
		t.draw(true)
	case t.hasMany() || t.counts != "":
		t.watchSilence()
	default:
		t.print("run   " + name + "\n")
	}
}

func (t *Terminal) hasMany() bool { return t.planned >= leastCounted }

// Progress updates the line of a running scenario. Without Style.Live it prints only why a run takes long, and how long.
func (t *Terminal) Progress(name string, p stage.Progress) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range t.running {
		if t.running[i].name == name {
			t.explain(&t.running[i], p)
			t.running[i].progress = p
			t.printWait(&t.running[i], time.Now())
		}
	}
	if t.style.Live {
		t.draw(false)
	}
}

// printWait says what a scenario has long been waiting for, if lines cannot be redrawn. It does not repeat itself.
func (t *Terminal) printWait(l *line, now time.Time) {
	waiting := l.progress.Waiting
	if waiting == "" || l.silentSince.IsZero() {
		l.silentSince = now
	}
	if t.style.Live || now.Sub(l.silentSince) < longestSilence || waiting == l.printedWait {
		return
	}
	l.silentSince = now
	l.printedWait = waiting
	t.printAside(l, now, "waiting for "+shell.Visible(waiting))
}

// explain prints a purpose or a reason when it is new, and the outlook now and then.
func (t *Terminal) explain(l *line, now stage.Progress) {
	if !t.style.Brief && now.Purpose != "" && now.Purpose != l.progress.Purpose {
		t.printAside(l, time.Now(), shell.Visible(oneLine(now.Purpose)))
	}
	if t.style.Brief || now.Reason == "" {
		return
	}
	if now.Reason != l.progress.Reason {
		t.erase()
		t.print(fmt.Sprintf("      %s: %.300s\n", l.name, oneLine(now.Reason)))
	}
	if l.progress.Outlook == "" {
		l.told = time.Time{}
	}
	if !t.style.Live && now.Outlook != "" && time.Since(l.told) >= outlookInterval {
		t.print(fmt.Sprintf("      %s: %s\n", l.name, now.Outlook))
		l.told = time.Now()
	}
}

// Ended prints a scenario's result, with details unless it passed.
func (t *Terminal) Ended(r runfolder.Result) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.endTry(r, t.resultText(r), true)
}

// Retried prints a try that another one follows. Among many scenarios, it gets only a remark, so that each has one result.
func Retried(t *Terminal, r runfolder.Result) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.hasMany() {
		t.endTry(r, t.resultText(r), false)
		return
	}
	const longestReason = 160
	text := fmt.Sprintf("        (%s runs again, because try %d was unknown: %s)\n", r.Name(), r.Try, phrase.Cut(oneLine(r.Summary), longestReason))
	t.endTry(r, text, false)
}

func (t *Terminal) endTry(r runfolder.Result, text string, isLast bool) {
	name := r.Scenario + r.Settings
	if i := slices.IndexFunc(t.running, func(l line) bool { return l.name == name }); i >= 0 {
		t.running = slices.Delete(t.running, i, i+1)
	}
	t.erase()
	t.print(t.parts.add(name, text, isLast))
	if t.style.Live {
		t.draw(true)
	}
}

func (t *Terminal) resultText(r runfolder.Result) string {
	text := t.verdictLine(r) + "\n"
	if len(r.Notes) > 0 {
		text += "      lab notes: " + strings.Join(r.Notes, "; ") + "\n"
	}
	if r.Verdict != check.Pass && !t.style.Brief {
		for _, d := range brief(r) {
			text += "      " + strings.TrimRight(shell.Visible(d), " ") + "\n"
		}
	}
	return text
}

// verdictLine returns the row of a result, below the headings of the columns if it is the first.
func (t *Terminal) verdictLine(r runfolder.Result) string {
	word := fmt.Sprintf("%-*s", verdictWidth, r.Verdict)
	if t.style.Color {
		color := map[check.Verdict]string{check.Pass: "32", check.Fail: "31"}[r.Verdict]
		if color == "" {
			color = "33"
		}
		word = "\x1b[" + color + "m" + word + "\x1b[0m"
	}
	if t.style.Brief {
		return strings.TrimSpace(fmt.Sprintf("%s %-26s %6.1fs  %s", word, r.Name(), r.Seconds, runfolder.KindOfUnknown(r)))
	}
	if t.table != nil && t.table.takes(r) {
		return t.table.head(t.parts.numberOf(r.Scenario+r.Settings)) + word + t.table.row(r)
	}
	text := oneLine(withKind(r, headline(r)))
	if r.Model != "" {
		return fmt.Sprintf("%s %-26s %6.1fs  %s", word, shell.Visible(r.Name()), r.Seconds, text)
	}
	return fmt.Sprintf("%s %-26s %6.1fs  seed %-20d %s", word, r.Name(), r.Seconds, r.Seed, text)
}

// withKind puts "not tested" or "in doubt" before a text about an unknown run.
func withKind(r runfolder.Result, text string) string {
	if kind := runfolder.KindOfUnknown(r); kind != "" {
		return kind + ": " + text
	}
	return text
}

// oneLine collapses whitespace and control characters into single spaces. The text can contain raw output of a process.
func oneLine(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }), " ")
}

// Table prints a table after an empty line.
func (t *Terminal) Table(text string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.erase()
	t.print("\n" + text)
}

// Warn prints a line that does not concern any verdict.
func (t *Terminal) Warn(text string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.erase()
	t.print("warning: " + oneLine(text) + "\n")
	if t.style.Live {
		t.draw(true)
	}
}

// Skipped notes that n scenarios cannot run. The last line of the summary counts them.
func (t *Terminal) Skipped(n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.skipped += n
}

// Err returns the first error of the output.
func (t *Terminal) Err() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.err
}

// draw redraws the running scenarios, at most five times a second unless forced.
func (t *Terminal) draw(force bool) {
	if now := time.Now(); force || now.Sub(t.last) >= redrawInterval {
		t.last = now
	} else {
		return
	}
	t.erase()
	for _, l := range t.running {
		done := fmt.Sprintf("%6d %-3s", l.progress.OK, plural.Noun(l.progress.OK, "op"))
		text := fmt.Sprintf("%-7s %-26s %6.1fs  %s  %-14s %s", cmp.Or(l.count, "…"), l.name, time.Since(l.since).Seconds(), done, l.progress.Phase, l.progress.Active())
		if l.progress.Outlook != "" { // it needs the room of the other columns
			text = fmt.Sprintf("%-7s %s %.1fs  %s", cmp.Or(l.count, "…"), l.name, time.Since(l.since).Seconds(), l.progress.Outlook)
		}
		t.drawLine(text)
		for _, part := range t.wrapWait(l.progress.Waiting) {
			t.drawLine(part)
		}
	}
	if t.counts != "" {
		t.drawLine(t.counts)
	}
}

// wrapWait returns a few indented lines that say what a scenario waits for. The error comes late in that text, so one line is not enough.
func (t *Terminal) wrapWait(waiting string) (lines []string) {
	const indent, most = "        ", 4
	if waiting == "" {
		return nil
	}
	text := []rune("waiting for " + shell.Visible(waiting))
	for part := range slices.Chunk(text, max(1, cmp.Or(t.style.Width, defaultWidth)-len(indent)-1)) {
		lines = append(lines, indent+string(part))
	}
	return lines[:min(len(lines), most)]
}

func (t *Terminal) drawLine(text string) {
	if runes := []rune(text); t.style.Width > 0 && len(runes) >= t.style.Width {
		text = string(runes[:t.style.Width-1]) // a line that wraps would need two lines to erase
	}
	t.print(text + "\n")
	t.drawn++
}

// erase removes the drawn lines from the screen.
func (t *Terminal) erase() {
	if t.drawn > 0 {
		t.print(fmt.Sprintf("\x1b[%dA\x1b[J", t.drawn))
		t.drawn = 0
	}
}

func (t *Terminal) print(s string) {
	t.watchSilence()
	if _, err := io.WriteString(t.out, s); err != nil && t.err == nil {
		t.err = err
	}
}
