package huntpage

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"
	"unicode"

	"whitewater/internal/hunt"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/report/terminal"
)

// Line shows a hunt on a terminal, as one line that changes. Any other output gets a new line now and then, and one for each run that is under way.
type Line struct {
	out   io.Writer
	style terminal.Style
	mu    sync.Mutex // guards out
}

// NewLine returns a line that shows nothing yet.
func NewLine(out io.Writer, style terminal.Style) *Line { return &Line{out: out, style: style} }

// Follow shows the progress until stop is called.
func (l *Line) Follow(progress func() hunt.Progress) (stop func()) {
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

func (l *Line) showProgress(p hunt.Progress) {
	if l.style.Live {
		l.show(liveText(p, l.style.Width), false)
		return
	}
	l.show(progressText(p), false)
	for _, a := range p.Doing[:min(len(p.Doing), mostShown)] {
		l.show("("+activityText(a)+")", false)
	}
}

// liveText has room only for the oldest run. If that is slow, it takes turns with the counts.
func liveText(p hunt.Progress, width int) string {
	const turn = 4 * time.Second
	text := progressText(p)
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

func activityText(a hunt.Activity) string {
	text := fmt.Sprintf("after %v: %s", time.Since(a.Began).Round(time.Second), terminal.Doing(a.Progress))
	if a.Name == "" {
		return text
	}
	return a.Name + ", " + text
}

// NotStarted says why the first run has not started.
func (l *Line) NotStarted(cause string) {
	l.show("the system did not start, and the hunt tries again: "+cause, true)
}

// Found announces a failure.
func (l *Line) Found(f huntfolder.Failure) {
	l.show(fmt.Sprintf("found after %.0fs, in run %d: %s", f.At, f.Run, f.Cause), true)
}

// Listed announces the checklist.
func (l *Line) Listed(list hunt.Listed) {
	text := fmt.Sprintf("started in %s; ", duration(list.Start.Round(time.Second).Seconds()))
	if list.Suite > 0 {
		text += fmt.Sprintf("the suite passes in %s; ", duration(list.Suite.Seconds()))
	}
	l.show(text+fmt.Sprintf("up to %s to try, in about %s", count(list.Faults, "fault"), roughly(list.Length)), true)
}

// Suspected announces that a round of the checklist has gone wrong.
func (l *Line) Suspected(faults int, symptom string) {
	next := "which are now tried apart"
	if faults == 1 {
		next = "which is now tried on a new system"
	}
	l.show(fmt.Sprintf("a round points at %s, %s: %s", count(faults, "fault"), next, line(symptom)), true)
}

// Settled announces the warning or the doubt of a fault.
func (l *Line) Settled(e checklist.Entry) {
	l.show(lookOf(e.Standing).Mark+" "+e.Name()+": "+line(e.Text), true)
}

// listText is the progress of a hunt that ends with its checklist.
func listText(p hunt.Progress) string {
	if p.Listed == 0 {
		return "learning what the system does"
	}
	text := fmt.Sprintf("%d of %s tried", p.Listed-p.ListedLeft, count(p.Listed, "fault"))
	if p.ListedLeft > 0 {
		text += ", the rest in about " + roughly(p.ListedRest)
	}
	if p.Failures > 0 {
		text += "; " + count(p.Failures, "finding")
	}
	return text
}

func searchText(p hunt.Progress) string {
	text := fmt.Sprintf("%v left; %s, %d unknown; %s", p.Left.Round(time.Second), count(p.Runs, "run"), p.Unknown, count(p.Failures, "distinct failure"))
	if p.Known > 0 {
		text += fmt.Sprintf(", and %s with a known one", count(p.Known, "run"))
	}
	if p.ListedLeft > 0 {
		return text + fmt.Sprintf("; %d of the checklist's %d faults tried, the rest in about %s", p.Listed-p.ListedLeft, p.Listed, roughly(p.ListedRest))
	}
	if p.Aims > 0 {
		text += fmt.Sprintf("; %d of %d faults at requests tried", p.Tried, p.Aims)
	}
	if p.Rest > 0 && p.Left > 0 {
		text += fmt.Sprintf(", the rest in about %s", roughly(p.Rest))
	}
	return text
}

func progressText(p hunt.Progress) string {
	text := searchText(p)
	if p.OnlyList {
		text = listText(p)
	}
	if p.Suspects > 0 {
		text += fmt.Sprintf("; %s of a round that went wrong still to try", count(p.Suspects, "fault"))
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

// show replaces the line with a text, which can contain output of a node. An output that fails must not end the hunt.
func (l *Line) show(text string, stays bool) {
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }), " ")
	if runes := []rune(text); !stays && l.style.Width > 0 && len(runes) >= l.style.Width {
		text = string(runes[:l.style.Width-1])
	}
	if stays || !l.style.Live {
		text += "\n"
	}
	if l.style.Live {
		text = "\r\x1b[K" + text
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	_, _ = io.WriteString(l.out, text)
}
