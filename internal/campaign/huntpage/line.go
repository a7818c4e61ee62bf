package huntpage

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"whitewater/internal/base/plural"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/report/terminal"
)

// Line shows a hunt on a terminal, as one line that changes. Any other output gets a new line now and then.
// Unless the hunt is only a checklist, that output also gets one for each run that is under way.
type Line struct {
	out         io.Writer
	style       terminal.Style
	isChecklist bool
	mu          sync.Mutex // guards out and table
	table       table
}

// NewLine returns a line that shows nothing yet.
func NewLine(out io.Writer, style terminal.Style, isChecklist bool) *Line {
	// Later rows are not known yet, so the columns begin with widths that fit most.
	return &Line{out: out, style: style, isChecklist: isChecklist, table: table{placeWidth: 18, subjectWidth: 40}}
}

// Write prints text as it is. The progress must not be shown at that time.
func (l *Line) Write(text []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.out.Write(text)
}

// Follow shows the progress until stop is called.
func (l *Line) Follow(progress func() campaign.Progress) (stop func()) {
	interval := terminal.LogInterval
	if l.style.Live {
		interval = 250 * time.Millisecond
	}
	ticker, done := time.NewTicker(interval), make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				l.showProgress(progress())
			}
		}
	})
	return func() {
		ticker.Stop()
		close(done)
		running.Wait()
		if l.style.Live {
			l.show("", false)
		}
	}
}

// mostShown limits the runs under way that get a line each.
const mostShown = 4

func (l *Line) showProgress(p campaign.Progress) {
	if l.isChecklist {
		l.show(listText(p)+workText(p)+waitText(p), false)
		return
	}
	if l.style.Live {
		l.show(liveText(p, l.style.Width), false)
		return
	}
	l.show(searchText(p)+workText(p), false)
	for _, a := range p.Doing[:min(len(p.Doing), mostShown)] {
		l.show("("+activityText(a)+")", false)
	}
}

// waitText says why the count of a checklist stands still, or returns "". It uses no outlook of a run, because that may name a step.
func waitText(p campaign.Progress) string {
	for _, a := range p.Doing {
		switch {
		case a.Purpose != "":
			return "; " + a.Purpose
		case p.List.Faults > 0:
		case p.List.RunsEachTest:
			return "; running each test alone"
		case a.Waiting != "":
			return "; waiting for " + a.Waiting
		case a.Phase == "start":
			return "; starting the system"
		}
	}
	return ""
}

// liveText has room only for the oldest run. If that is slow, it takes turns with the counts.
func liveText(p campaign.Progress, width int) string {
	const turn = 4 * time.Second
	text := searchText(p) + workText(p)
	if len(p.Doing) == 0 {
		return text
	}
	oldest := activityText(p.Doing[0])
	if both := text + "; " + oldest; len([]rune(both)) < width {
		return both
	}
	if turns := time.Since(p.Doing[0].Began) / turn; turns%2 == 0 && turns > 0 {
		return oldest
	}
	return text
}

func activityText(a campaign.Activity) string {
	text := fmt.Sprintf("after %v: %s", time.Since(a.Began).Round(time.Second), terminal.Doing(a.Progress))
	if a.Name == "" {
		return text
	}
	return a.Name + ", " + text
}

// NotStarted says why the first run has not started.
func (l *Line) NotStarted(cause string) {
	l.show("the system did not start, and the harness tries again: "+cause, true)
}

// Found announces a failure.
func (l *Line) Found(f huntfolder.Failure) {
	if f.Item != "" {
		l.show(fmt.Sprintf("found after %.0fs, at %s: %s", f.At, f.Item, line(f.Summary)), true)
		return
	}
	l.show(fmt.Sprintf("found after %.0fs, in run %d: %s", f.At, f.Run, f.Cause), true)
}

// Listed announces the checklist.
func (l *Line) Listed(list campaign.Listed) {
	text := fmt.Sprintf("started in %s; ", duration(max(1, list.Start.Round(time.Second).Seconds())))
	if list.Suite > 0 {
		text += fmt.Sprintf("the suite passes in %s; ", duration(max(0.1, list.Suite.Seconds())))
	}
	l.show(text+fmt.Sprintf("up to %s to try, in about %s", count(list.Faults, "fault"), roughly(list.Length)), true)
	if list.Since != nil {
		l.show(describeSince(*list.Since), true)
	}
	if text := describeSelection(list.Selection); text != "" {
		l.show(text, true)
	}
	for _, s := range list.NotCovered {
		l.show(gapOf(s).String(), true)
	}
}

func describeSince(s campaign.Since) string {
	if s.HasUnblamed {
		return "the earlier list had a failure that no single fault showed, so all faults count as new"
	}
	return fmt.Sprintf("first come %s with an earlier finding, then %s that %s new or changed, then the oldest ticks",
		count(s.Findings, "fault"), digits(s.Changed), plural.Agree(s.Changed, "is", "are"))
}

// Say prints a line that stays.
func (l *Line) Say(text string) { l.show(text, true) }

// Suspected announces that one fault is being confirmed, or that the faults before a checkpoint are being halved.
func (l *Line) Suspected(faults int, symptom string) {
	text := fmt.Sprintf("searching %s for the cause of", count(faults, "fault"))
	if faults == 1 {
		text = "trying a fault again on a new system, to confirm"
	}
	l.show(text+": "+line(symptom), true)
}

// Judged prints a row of the checklist. The entries must have the same place and subject. A hunt omits a row that has only ticks.
func (l *Line) Judged(entries []listed.Result) {
	isGrave := func(e listed.Result) bool { return e.Standing.Gravity() > listed.Survived.Gravity() }
	if !l.isChecklist && !slices.ContainsFunc(entries, isGrave) {
		return
	}
	row := &listRow{Place: line(entries[0].Place), Subject: line(entries[0].Subject)}
	for _, e := range entries {
		row.Cells = append(row.Cells, listCell{Result: e, Look: lookAt(e)})
	}
	for _, text := range l.addRows(row) {
		l.replace(text, true)
	}
}

// addRows returns the lines of those rows that are new or have changed.
func (l *Line) addRows(rows ...*listRow) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.table.add(rows...)
}

// listText is the progress of a checklist.
func listText(p campaign.Progress) string {
	if p.List.Faults == 0 {
		return "learning what the system does"
	}
	text := fmt.Sprintf("%d of %s tried", p.List.Begun, count(p.List.Faults, "fault"))
	if p.List.Tried < p.List.Begun {
		text += fmt.Sprintf(", %d of them not yet in every call", p.List.Begun-p.List.Tried)
	}
	if p.List.Tried < p.List.Faults && p.List.Rest > 0 {
		text += ", the rest in about " + roughly(p.List.Rest)
	}
	if p.Failures > 0 {
		text += "; " + count(p.Failures, "finding")
	}
	return text
}

func searchText(p campaign.Progress) string {
	text := fmt.Sprintf("%v left; %s, %d unknown; %s", p.Left.Round(time.Second), count(p.Runs, "run"), p.Unknown, count(p.Failures, "distinct failure"))
	if p.Known > 0 {
		text += fmt.Sprintf(", and %s with a known one", count(p.Known, "run"))
	}
	if p.List.Tried < p.List.Faults {
		return text + fmt.Sprintf("; %d of the checklist's %s tried, the rest in about %s",
			p.List.Begun, plural.Count(p.List.Faults, "fault"), roughly(p.List.Rest))
	}
	if p.Aims > 0 {
		text += fmt.Sprintf("; %d of %s at requests tried", p.Tried, plural.Count(p.Aims, "fault"))
	}
	if p.Rest > 0 && p.Left > 0 {
		text += fmt.Sprintf(", the rest in about %s", roughly(p.Rest))
	}
	return text
}

// workText says what is being done about failures, or why nothing is.
func workText(p campaign.Progress) (text string) {
	if p.List.Suspects > 0 {
		text += fmt.Sprintf("; trying %s again", count(p.List.Suspects, "fault"))
	}
	if p.Allowed > 0 {
		text += fmt.Sprintf("; at most %v more for this failure", p.Allowed.Round(time.Second))
	}
	switch {
	case p.Controlling != "":
		text += "; control runs for: " + p.Controlling
	case p.Measuring:
		text += fmt.Sprintf("; up to ten runs count how often it fails with %s: %s", count(p.Faults, "fault"), p.Shrinking)
	case p.Shrinking != "":
		text += fmt.Sprintf("; shrinking, at %s now: %s", count(p.Faults, "fault"), p.Shrinking)
	case p.InDoubt > 0:
		text += fmt.Sprintf("; repeating %s to confirm a failure", count(p.InDoubt, "run"))
	case p.Left == 0:
		text += fmt.Sprintf("; waiting for %s to end", count(p.UnderWay, "run"))
		if p.Usual > 0 {
			text += fmt.Sprintf("; the quickest took %v", p.Usual.Round(time.Second))
		}
	}
	return text
}

func roughly(d time.Duration) string {
	if d < 2*time.Hour {
		return fmt.Sprintf("%d min", max(1, d.Round(time.Minute)/time.Minute))
	}
	return fmt.Sprintf("%d h", d.Round(time.Hour)/time.Hour)
}

// show replaces the line with a text, which can contain output of a node.
func (l *Line) show(text string, stays bool) {
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }), " ")
	if runes := []rune(text); !stays && l.style.Width > 0 && len(runes) >= l.style.Width {
		text = string(runes[:l.style.Width-1])
	}
	l.replace(text, stays)
}

// replace is like show for a text that is printable already. An output that fails must not end the hunt.
func (l *Line) replace(text string, stays bool) {
	if stays || !l.style.Live {
		text += "\n"
	}
	if l.style.Live {
		text = "\r\x1b[K" + text
	}
	_, _ = io.WriteString(l, text)
}
