package huntpage

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"
	"unicode"

	"whitewater/internal/hunt"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/report/terminal"
)

// Line shows a hunt on a terminal, as one line that changes. Any other output gets a new line every minute.
type Line struct {
	out   io.Writer
	style terminal.Style
	mu    sync.Mutex // guards out
}

// NewLine returns a line that shows nothing yet.
func NewLine(out io.Writer, style terminal.Style) *Line { return &Line{out: out, style: style} }

// Follow shows the progress until stop is called.
func (l *Line) Follow(progress func() hunt.Progress) (stop func()) {
	interval := time.Minute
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
				l.show(progressText(progress()), false)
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

// Found announces a failure.
func (l *Line) Found(f huntfolder.Failure) {
	l.show(fmt.Sprintf("found after %.0fs, in run %d: %s", f.At, f.Run, f.Cause), true)
}

func progressText(p hunt.Progress) string {
	text := fmt.Sprintf("%v left; %s, %d unknown; %s", p.Left.Round(time.Second), count(p.Runs, "run"), p.Unknown, count(p.Failures, "distinct failure"))
	if p.Known > 0 {
		text += fmt.Sprintf(", and %s with a known one", count(p.Known, "run"))
	}
	if p.Aims > 0 {
		text += fmt.Sprintf("; %d of %d faults at requests tried", p.Tried, p.Aims)
	}
	if p.Rest > 0 && p.Left > 0 {
		text += fmt.Sprintf(", the rest in about %s", roughly(p.Rest))
	}
	switch {
	case p.Controlling != "":
		text += "; control runs for: " + p.Controlling
	case p.Measuring:
		text += fmt.Sprintf("; ten runs count how often it fails with %s: %s", count(p.Faults, "fault"), p.Shrinking)
	case p.Shrinking != "":
		text += fmt.Sprintf("; shrinking, at %s now: %s", count(p.Faults, "fault"), p.Shrinking)
	case p.InDoubt > 0:
		text += fmt.Sprintf("; repeating %s in doubt", count(p.InDoubt, "run"))
	case p.Left == 0:
		text += fmt.Sprintf("; waiting for %s to end", count(p.UnderWay, "run"))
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
