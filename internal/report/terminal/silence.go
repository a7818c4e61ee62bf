package terminal

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/plan/stage"
)

// LogInterval is for how long an output that cannot be redrawn stays silent at most.
const LogInterval = 20 * time.Second

// Doing says in one line what a run is busy with, and for about how long if it knows that.
func Doing(p stage.Progress) string {
	var parts []string
	if p.Purpose != "" {
		parts = append(parts, p.Purpose)
	}
	switch {
	case p.Waiting != "":
		parts = append(parts, "waiting for "+p.Waiting)
	case p.Outlook == "":
		parts = append(parts, cmp.Or(p.Reason, phaseText(p)))
	}
	if p.Outlook != "" {
		parts = append(parts, p.Outlook)
	}
	return shell.Visible(oneLine(strings.Join(parts, "; ")))
}

func phaseText(p stage.Progress) string {
	words := map[string]string{
		"": "preparing the run", "start": "starting the system", "recover": "waiting for the system to recover",
		"final": "making the final checks", "judge": "judging the run",
	}
	if text, isPhase := words[p.Phase]; isPhase {
		return text
	}
	return "at the step " + p.Phase
}

// watchSilence sees to it that a log gets a line for each running scenario after LogInterval without any. The caller holds mu.
func (t *Terminal) watchSilence() {
	if t.silence != nil {
		t.silence.Stop()
	}
	if t.style.Live || len(t.running) == 0 {
		return
	}
	t.silence = time.AfterFunc(LogInterval, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		for _, l := range t.running {
			t.printAside(&l, time.Now(), Doing(l.progress))
		}
	})
}

// printAside prints a line about a running scenario.
func (t *Terminal) printAside(l *line, now time.Time, text string) {
	t.erase()
	t.print(fmt.Sprintf("        (%s, after %v: %s)\n", l.name, now.Sub(l.since).Round(time.Second), text))
}
