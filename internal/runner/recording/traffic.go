package recording

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/event"
	"whitewater/pkg/harness/record"
)

// To describe a message costs the proxy and the harness more than to forward it, so under a lasting heavy load the recording pauses.
const (
	messageBurst = 20_000          // so many messages in a row are recorded at any rate
	messageRate  = 500             // so many messages a second are recorded for any time
	messagePause = 4 * time.Second // the length of a pause
)

// allowance is a token bucket for messages.
type allowance struct {
	left float64
	at   time.Time // when left was computed
}

// take counts a message, and reports whether another one may follow.
func (a *allowance) take(now time.Time) bool {
	a.left, a.at = min(messageBurst, a.left+now.Sub(a.at).Seconds()*messageRate)-1, now
	return a.left >= 1
}

// Traffic records the messages that pass the proxy. Only the last ones of a long run are kept.
type Traffic struct {
	cancel context.CancelFunc
	wait   sync.WaitGroup

	dir  string
	file *rotating
}

// StartTraffic begins to record. Without the messages a run can still be judged, so errors are only logged.
func StartTraffic(ctx context.Context, client *chaos.Client, dir string, log *slog.Logger) *Traffic {
	ctx, cancel := context.WithCancel(ctx)
	t := &Traffic{cancel: cancel, dir: dir}
	t.wait.Go(func() {
		if err := t.record(ctx, client); err != nil && !errors.Is(err, context.Canceled) {
			log.Warn("not all messages are recorded", "err", err)
		}
	})
	return t
}

// Stop ends the recording. It does nothing if t is nil.
func (t *Traffic) Stop() {
	if t != nil {
		t.cancel()
		t.wait.Wait()
	}
}

func (t *Traffic) record(ctx context.Context, client *chaos.Client) (err error) {
	if t.file, err = createRotating(t.dir, runfolder.MessagesFile, runfolder.OlderMessagesFile); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, t.file.Close()) }()
	for allowed := (allowance{messageBurst, time.Now()}); ; {
		if err := t.recordWhile(ctx, client, &allowed); err != nil {
			return err
		}
		if err := sleep.For(ctx, messagePause); err != nil {
			return err
		}
	}
}

// recordWhile records until the allowance is used up, and then notes the pause. The proxy describes no messages while nobody reads them.
func (t *Traffic) recordWhile(ctx context.Context, client *chaos.Client, allowed *allowance) error {
	events, err := client.Events(ctx, event.Filter{Kinds: []string{event.Message, event.Fault}})
	if err != nil {
		return err
	}
	defer events.Close()
	lines := record.NewWriter(t.file)
	for e, err := range events.All() {
		if err != nil {
			return err
		}
		if err := lines.Write(e); err != nil {
			return err
		}
		if !allowed.take(time.Now()) {
			return lines.Write(event.Event{Seq: e.Seq, Time: e.Time, Mono: e.Mono, Kind: runfolder.MessagesPaused})
		}
	}
	return nil
}
