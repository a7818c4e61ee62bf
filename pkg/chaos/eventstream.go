package chaos

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/chaos/event"
)

const (
	eventHeartbeat    = 15 * time.Second // an idle stream sends a comment this often, so that clients notice a dead connection
	eventWriteTimeout = 30 * time.Second // for one batch of events; a reader that takes longer is disconnected
	eventBatchBytes   = 64 << 10
)

// events serves GET /events as server-sent events. The parameters ?kinds=a,b and ?link=n filter the events and can be repeated. The header
// Last-Event-ID resumes an earlier stream.
func (a *api) events() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			w.WriteHeader(http.StatusMethodNotAllowed)
			return
		}
		w.Header().Set(requestIDHeader, rand.Text())
		sub, err := a.server.events.Subscribe(eventFilter(r))
		if err != nil {
			a.fail(w, eventError(err))
			return
		}
		defer sub.Close()
		a.server.log.Debug("event stream ended", "reader", r.RemoteAddr, "err", a.sendEvents(w, r, sub))
	})
}

func eventFilter(r *http.Request) event.Filter {
	query := r.URL.Query()
	f := event.Filter{Links: query["link"], After: r.Header.Get("Last-Event-ID")}
	for _, list := range query["kinds"] {
		f.Kinds = append(f.Kinds, strings.FieldsFunc(list, func(c rune) bool { return c == ',' })...)
	}
	return f
}

// messageBatchTime is how long the events of messages gather before they are sent. A write for each would cost as much as its message.
const messageBatchTime = 10 * time.Millisecond

// sendEvents writes events as they come. It returns what ended the stream.
func (a *api) sendEvents(w http.ResponseWriter, r *http.Request, sub *event.Subscription) error {
	control := http.NewResponseController(w)
	// The server's default deadlines would end this stream.
	if err := control.SetReadDeadline(time.Time{}); err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-store")
	text := fmt.Appendf(nil, "id: %s\n\n", sub.After) // so that a reader can resume even before its first event
	wantsMessages := slices.Contains(eventFilter(r).Kinds, event.Message)
	for {
		if err := control.SetWriteDeadline(time.Now().Add(eventWriteTimeout)); err != nil {
			return err
		}
		if _, err := w.Write(text); err != nil {
			return err
		}
		if err := control.Flush(); err != nil {
			return err
		}
		if wantsMessages && len(text) < eventBatchBytes {
			time.Sleep(messageBatchTime)
		}
		var err error
		if text, err = a.appendEvents(r.Context(), text[:0], sub); err != nil {
			return err
		}
	}
}

// appendEvents waits for events and appends them to dst as server-sent events. If none comes within a.heartbeat, it appends a comment.
func (a *api) appendEvents(ctx context.Context, dst []byte, sub *event.Subscription) ([]byte, error) {
	silence, cancel := context.WithTimeout(ctx, a.heartbeat)
	defer cancel()
	e, err := sub.Next(silence)
	switch {
	case ctx.Err() != nil:
		return dst, ctx.Err()
	case errors.Is(err, context.DeadlineExceeded):
		return append(dst, ": nothing new\n\n"...), nil
	case err != nil:
		return dst, err
	}
	for more := true; more; e, more = sub.Take() {
		text, err := encode(e)
		if err != nil {
			return dst, err
		}
		dst = fmt.Appendf(dst, "id: %s\nevent: %s\ndata: %s\n\n", a.server.events.ID(e.Seq), e.Kind, text)
		if len(dst) >= eventBatchBytes {
			break
		}
	}
	return dst, nil
}
