package observe

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func write(t *testing.T, path, text string) {
	t.Helper()
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := file.WriteString(text); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestFollow_HandlesEventsOnceTheirLinesAreComplete(t *testing.T) {
	path := filepath.Join(t.TempDir(), "n1.events")
	ctx, cancel := context.WithCancel(t.Context())
	events, ended := make(chan Event), make(chan error, 1)
	go func() {
		ended <- Follow(ctx, map[string]string{"n1": path}, func(e Event) { events <- e })
	}()
	want := func(inc string, seq uint64) {
		t.Helper()
		select {
		case e := <-events:
			if e.Inc != inc || e.Seq != seq {
				t.Errorf("event %d of %s, want %d of %s", e.Seq, e.Inc, seq, inc)
			}
		case <-time.After(20 * time.Second):
			t.Fatalf("no event %d of %s", seq, inc)
		}
	}
	role := line("a", 2, roleLine)
	write(t, path, line("a", 1, startLine)+role[:10])
	want("a", 1)
	write(t, path, role[10:]+line("a", 3, appendLine))
	want("a", 2)
	want("a", 3)
	write(t, path, `{"seq":4,"inc":"a","mo`+line("b", 1, startLine)) // a kill interrupted event 4
	want("b", 1)
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("after the context's end: %v", err)
	}
}

func TestFollow_EndsAtAGap(t *testing.T) {
	path := filepath.Join(t.TempDir(), "n1.events")
	write(t, path, line("a", 2, roleLine))
	err := Follow(t.Context(), map[string]string{"n1": path}, func(e Event) { t.Errorf("handled %+v", e) })
	if !errors.Is(err, ErrGap) {
		t.Errorf("of a log with a gap: %v", err)
	}
}
