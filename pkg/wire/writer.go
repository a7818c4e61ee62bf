package wire

import (
	"fmt"
	"net"
	"runtime"
	"sync"
	"time"
)

// timedWriter writes to a connection, and limits the time of each write.
type timedWriter struct {
	conn    net.Conn
	timeout time.Duration
}

func (w timedWriter) Write(b []byte) (int, error) {
	if err := w.conn.SetWriteDeadline(time.Now().Add(w.timeout)); err != nil {
		return 0, err
	}
	return w.conn.Write(b)
}

// answer is what a server records about a request after its response is written.
type answer struct {
	method  string
	code    string // for ServerMetrics.Answered
	started time.Time
}

// responseWriter writes the responses of one connection. It combines responses that are ready at the same time into one write.
type responseWriter struct {
	conn     *Conn
	out      timedWriter
	answered func(answer) // called for each response once it was written, or could not be
	writers  sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	buf     []byte     // whole frames for writeBuffered
	answers []answer   // one for each frame in buf
	writing bool       // writeBuffered runs
}

// send writes or queues a response frame. The argument "others" says whether other requests are still running. If they are, or if
// writeBuffered is running, send queues a copy of the frame and returns at once, so that several responses can share one write.
// The caller may reuse frame afterwards. send must not be called concurrently.
func (w *responseWriter) send(frame []byte, a answer, others bool) {
	w.mu.Lock()
	if !others && !w.writing {
		w.mu.Unlock()
		w.write(frame, a)
		return
	}
	defer w.mu.Unlock()
	w.buf = append(w.buf, frame...)
	w.answers = append(w.answers, a)
	if !w.writing {
		w.writing = true
		w.writers.Go(w.writeBuffered)
	}
}

// writeBuffered writes the buffer until it is empty.
func (w *responseWriter) writeBuffered() {
	runtime.Gosched() // lets other RPC handlers finish first, so that their responses go into the same write
	var frames []byte
	var answers []answer
	for w.take(&frames, &answers) {
		w.write(frames, answers...)
		if cap(frames) > keptBuffer {
			frames = nil
		}
	}
}

// take exchanges the buffer for an empty one. It returns false if no responses were buffered.
func (w *responseWriter) take(frames *[]byte, answers *[]answer) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	*frames, w.buf = w.buf, (*frames)[:0]
	*answers, w.answers = w.answers, (*answers)[:0]
	w.writing = len(*answers) > 0
	return w.writing
}

// write writes frames. If it fails, it closes the connection, because part of a frame may have been sent.
func (w *responseWriter) write(frames []byte, answers ...answer) {
	if _, err := w.out.Write(frames); err != nil {
		w.conn.close(fmt.Errorf("write response: %w", err))
	}
	for _, a := range answers {
		w.answered(a)
	}
}

// wait returns when all responses have been written.
func (w *responseWriter) wait() { w.writers.Wait() }
