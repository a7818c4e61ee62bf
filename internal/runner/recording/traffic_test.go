package recording

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/event"
)

func TestTraffic_RecordsMessages(t *testing.T) {
	proxy := chaos.NewServer(chaos.Options{})
	defer func() {
		if err := proxy.Close(); err != nil {
			t.Error(err)
		}
	}()
	api := httptest.NewServer(proxy.Handler())
	defer api.Close()
	client := chaos.NewClient(api.URL)
	defer client.Close()
	dir := t.TempDir()
	traffic := StartTraffic(t.Context(), client, dir, slog.New(slog.DiscardHandler))
	defer traffic.Stop()

	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for {
		// The proxy publishes messages only once somebody reads them.
		proxy.Publish(event.Event{Kind: event.Message, Link: "n1->n2"}, event.MessageDetail{Method: "Raft.RequestVote"})
		text, err := os.ReadFile(filepath.Join(dir, runfolder.MessagesFile))
		if err == nil && strings.Contains(string(text), "Raft.RequestVote") {
			return
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			t.Fatalf("no message is recorded: %q, %v", text, err)
		}
	}
}

func TestTraffic_KeepsTheEndOfALongRun(t *testing.T) {
	dir := t.TempDir()
	file, err := os.Create(filepath.Join(dir, runfolder.MessagesFile))
	if err != nil {
		t.Fatal(err)
	}
	r := &rotating{older: filepath.Join(dir, runfolder.OlderMessagesFile), file: file, most: 10}
	for _, line := range []string{"one...\n", "two\n", "three...\n", "four\n", "five\n"} {
		if _, err := r.Write([]byte(line)); err != nil {
			t.Fatal(err)
		}
	}
	if err := r.file.Close(); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{runfolder.OlderMessagesFile: "three...\n", runfolder.MessagesFile: "four\nfive\n"} {
		if got, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(got) != want {
			t.Errorf("%s has %q (%v), want %q", name, got, err, want)
		}
	}
}

func TestAllowance_EndsOnlyUnderLastingHeavyLoad(t *testing.T) {
	recorded := func(a *allowance, perSecond time.Duration) (n int) {
		for n = 1; n < 10*messageBurst && a.take(a.at.Add(time.Second/perSecond)); {
			n++
		}
		return n
	}
	a := &allowance{left: messageBurst}
	if n := recorded(a, messageRate); n != 10*messageBurst {
		t.Errorf("a light load is recorded only for %d messages", n)
	}
	if n := recorded(a, 100*messageRate); n < messageBurst || n > messageBurst*11/10 {
		t.Errorf("a heavy load is recorded for %d messages, want about %d", n, messageBurst)
	}
	if !a.take(a.at.Add(messagePause)) {
		t.Error("nothing is recorded after a pause")
	}
}
