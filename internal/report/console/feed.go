package console

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"
)

const (
	writeTime = 10 * time.Second // timeout for sending one state to a browser
	repeated  = time.Second      // interval at which the last state is sent again if there is no newer one
)

// feed sends the newest State to every open page.
type feed struct {
	mu     sync.Mutex // guards latest, next
	latest []byte     // in JSON
	next   chan struct{}
}

func newFeed() *feed { return &feed{next: make(chan struct{})} }

func (f *feed) publish(s *State) {
	text, err := json.Marshal(s)
	if err != nil {
		panic(fmt.Sprintf("encode a State: %v", err)) // it has only strings, numbers and times
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.latest = text
	close(f.next)
	f.next = make(chan struct{})
}

// current returns the newest state, and a channel that is closed when there is a newer one.
func (f *feed) current() ([]byte, <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.latest, f.next
}

func (f *feed) serveState(w http.ResponseWriter, _ *http.Request) {
	text, _ := f.current()
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(append(bytes.Clone(text), '\n')) // the client may have gone
}

// serveEvents sends each new state until the client disconnects. A slow client misses some states. If there is no new state, the last one
// is sent again, so that the page knows that the connection works.
func (f *feed) serveEvents(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	control := http.NewResponseController(w)
	again := time.NewTicker(repeated)
	defer again.Stop()
	for {
		text, next := f.current()
		_, err := fmt.Fprintf(w, "data: %s\n\n", text)
		if err = errors.Join(err, control.SetWriteDeadline(time.Now().Add(writeTime)), control.Flush()); err != nil {
			return
		}
		select {
		case <-next:
			again.Reset(repeated)
		case <-again.C:
		case <-r.Context().Done():
			return
		}
	}
}
