package campaignview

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
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/listpage"
	"whitewater/internal/report/brief"
	"whitewater/internal/report/terminal"
)

// Line shows a hunt on a terminal, as one line that changes. Any other output gets a new line now and then.
// Unless the hunt is only a checklist, that output also gets one for each run that is under way.
type Line struct {
	out         io.Writer
	style       terminal.Style
	isChecklist bool
	mu          sync.Mutex // guards out
	table       *listpage.Table
}

// NewLine returns a line that shows nothing yet.
func NewLine(out io.Writer, style terminal.Style, isChecklist bool) *Line {
	return &Line{out: out, style: style, isChecklist: isChecklist, table: listpage.NewLiveTable()}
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
		l.show(listpage.ProgressText(p)+workText(p)+listpage.WaitText(p), false)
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
func (l *Line) Found(f campaignfolder.Failure) {
	if f.Item != "" {
		l.show(fmt.Sprintf("found after %.0fs, at %s: %s", f.At, f.Item, brief.Line(f.Summary)), true)
		return
	}
	l.show(fmt.Sprintf("found after %.0fs, in run %d: %s", f.At, f.Run, f.Cause), true)
}

// Listed announces the checklist.
func (l *Line) Listed(list campaign.Listed) {
	for _, text := range listpage.Announcement(list) {
		l.Say(text)
	}
}

// Suspected announces that one fault is being confirmed, or that the faults before a checkpoint are being halved.
func (l *Line) Suspected(faults int, symptom string) { l.Say(listpage.Suspicion(faults, symptom)) }

// Dropped says that the faults of a round were made in vain, and why.
func (l *Line) Dropped(faults int, reason, seen string) {
	l.Say(listpage.Discarding(faults, reason, seen))
}

// Judged prints a row of the checklist. The entries must have the same place and subject. A hunt omits a row that has only ticks.
func (l *Line) Judged(entries []listed.Result) {
	isGrave := func(e listed.Result) bool { return e.Standing.Gravity() > listed.Survived.Gravity() }
	if !l.isChecklist && !slices.ContainsFunc(entries, isGrave) {
		return
	}
	for _, text := range l.table.Add(entries) {
		l.replace(text, true)
	}
}

// Say prints a line that stays.
func (l *Line) Say(text string) { l.show(text, true) }

func searchText(p campaign.Progress) string {
	text := fmt.Sprintf("%v left; %s, %d unknown; %s", p.Left.Round(time.Second), brief.Count(p.Runs, "run"), p.Unknown, brief.Count(p.Failures, "distinct failure"))
	if p.Known > 0 {
		text += fmt.Sprintf(", and %s with a known one", brief.Count(p.Known, "run"))
	}
	if p.List.Tried < p.List.Faults {
		return text + fmt.Sprintf("; %d of the checklist's %s tried, the rest in about %s",
			p.List.Begun, plural.Count(p.List.Faults, "fault"), brief.Roughly(p.List.Rest))
	}
	if p.Aims > 0 {
		text += fmt.Sprintf("; %d of %s at requests tried", p.Tried, plural.Count(p.Aims, "fault"))
	}
	if p.Rest > 0 && p.Left > 0 {
		text += fmt.Sprintf(", the rest in about %s", brief.Roughly(p.Rest))
	}
	return text
}

// workText says what is being done about failures, or why nothing is.
func workText(p campaign.Progress) (text string) {
	if p.List.Suspects > 0 {
		text += fmt.Sprintf("; trying %s again", brief.Count(p.List.Suspects, "fault"))
	}
	if p.Allowed > 0 {
		text += fmt.Sprintf("; at most %v more for this failure", p.Allowed.Round(time.Second))
	}
	switch {
	case p.Controlling != "":
		text += "; control runs for: " + p.Controlling
	case p.Measuring:
		text += fmt.Sprintf("; up to ten runs count how often it fails with %s: %s", brief.Count(p.Faults, "fault"), p.Shrinking)
	case p.Shrinking != "":
		text += fmt.Sprintf("; shrinking, at %s now: %s", brief.Count(p.Faults, "fault"), p.Shrinking)
	case p.InDoubt > 0:
		text += fmt.Sprintf("; repeating %s to confirm a failure", brief.Count(p.InDoubt, "run"))
	case p.Left == 0:
		text += fmt.Sprintf("; waiting for %s to end", brief.Count(p.UnderWay, "run"))
		if p.Usual > 0 {
			text += fmt.Sprintf("; the quickest took %v", p.Usual.Round(time.Second))
		}
	}
	return text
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
