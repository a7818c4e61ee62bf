package terminal

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/plan/stage"
)

func TestPrintWait_OnlyLongWaitsAndOnlyNews(t *testing.T) {
	var out strings.Builder
	screen, began := NewTerminal(&out, Style{}), time.Now()
	l := &line{name: "calm", since: began}
	for i, waiting := range []string{"", "db: refused", "db: refused", "db: refused", "db: refused", "db: no curl", "", "mq: refused"} {
		l.progress.Waiting = waiting
		screen.printWait(l, began.Add(time.Duration(i)*6*time.Second))
	}
	if want := "        (calm, after 12s: waiting for db: refused)\n        (calm, after 30s: waiting for db: no curl)\n"; out.String() != want {
		t.Errorf("printed %q", &out)
	}
}

func TestDraw_WrapsAWait(t *testing.T) {
	var out strings.Builder
	screen := NewTerminal(&out, Style{Live: true, Width: 30})
	screen.running = []line{{progress: stage.Progress{Waiting: "storefront: curl: not found"}}}
	screen.draw(true)
	if screen.drawn != 3 || !strings.HasSuffix(out.String(), "curl: not found\n") {
		t.Errorf("%d lines: %q", screen.drawn, &out)
	}
}
