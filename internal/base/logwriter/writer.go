package logwriter

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"sync"
	"time"
)

// ErrStalled is the cause of a loss if the destination reported no error.
var ErrStalled = errors.New("the destination does not keep up")

// Options configure a Writer.
type Options struct {
	Patience time.Duration // how long Write waits for the destination; 0: not at all
	Linger   time.Duration // how long Close waits for it
	MaxBytes int           // of the queue; one write always fits
	NoGaps   bool          // after a loss, drop all later lines; otherwise a full queue drops its oldest lines
	OnLoss   func(error)   // is called at the first loss, and must not use this Writer; may be nil
}

const (
	// restFactor limits the share of time that a slow destination can take: after a wait in vain, Write does not wait for this many
	// times as long.
	restFactor = 50
	// lastWrites is how many writes Close prefers when time is short. They say why the program ends.
	lastWrites = 8
)

// Writer passes writes to a destination in order. Its methods may be called from any goroutine.
type Writer struct {
	out     io.Writer
	options Options
	done    chan struct{} // closed when the queue is empty after Close

	mu       sync.Mutex // guards the fields below
	changed  *sync.Cond
	queue    []pending
	bytes    int
	stalled  bool // a wait was in vain, and the queue has not been empty since
	restEnds time.Time
	closed   bool
	dropped  int
	loss     error // the cause of the first loss
}

type pending struct {
	text    []byte
	written chan struct{}
}

// New returns a Writer to out. Close ends its goroutine.
func New(out io.Writer, options Options) *Writer {
	w := &Writer{out: out, options: options, done: make(chan struct{})}
	w.changed = sync.NewCond(&w.mu)
	go w.run()
	return w
}

// Write never fails, and returns after Options.Patience at the latest.
func (w *Writer) Write(text []byte) (int, error) {
	p := pending{bytes.Clone(text), make(chan struct{})}
	if w.enqueue(p) && !closedWithin(p.written, w.options.Patience) {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.stalled, w.restEnds = true, time.Now().Add(restFactor*w.options.Patience)
	}
	return len(text), nil
}

// enqueue reports whether the caller should wait for the write.
func (w *Writer) enqueue(p pending) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	full := func() bool { return len(w.queue) > 0 && w.bytes+len(p.text) > w.options.MaxBytes }
	if w.closed || w.options.NoGaps && (w.loss != nil || full()) {
		w.dropLocked(p.text, ErrStalled)
		return false
	}
	for full() {
		w.trimLocked(len(w.queue) - 1)
	}
	w.queue, w.bytes = append(w.queue, p), w.bytes+len(p.text)
	w.changed.Signal()
	return w.options.Patience > 0 && !w.stalled && !time.Now().Before(w.restEnds)
}

func (w *Writer) popLocked() pending {
	p := w.queue[0]
	w.queue[0] = pending{}
	w.queue, w.bytes = w.queue[1:], w.bytes-len(p.text)
	return p
}

// trimLocked drops all but the newest writes.
func (w *Writer) trimLocked(keep int) {
	for len(w.queue) > keep {
		w.dropLocked(w.popLocked().text, ErrStalled)
	}
}

func (w *Writer) dropLocked(text []byte, cause error) {
	w.dropped += bytes.Count(text, []byte("\n"))
	if w.loss == nil && w.options.OnLoss != nil {
		w.options.OnLoss(cause)
	}
	w.loss = cmp.Or(w.loss, cause)
}

// next waits for a write. ok is false if there will be none.
func (w *Writer) next() (p pending, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for len(w.queue) == 0 {
		if w.closed {
			return pending{}, false
		}
		w.stalled = false
		w.changed.Wait()
	}
	return w.popLocked(), true
}

func (w *Writer) run() {
	defer close(w.done)
	torn := false // a failed write has left half a line, which must not spoil the next one
	for p, ok := w.next(); ok; p, ok = w.next() {
		var n int
		var err error
		if torn {
			_, err = io.WriteString(w.out, "\n")
		}
		if err == nil {
			n, err = w.out.Write(p.text)
			torn = err != nil && n > 0 && p.text[n-1] != '\n'
		}
		if err != nil {
			w.failed(p.text[n:], err)
		}
		close(p.written)
	}
}

func (w *Writer) failed(rest []byte, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.dropLocked(rest, err)
	if w.options.NoGaps {
		w.trimLocked(0)
	}
}

// Dropped returns the number of lines that were lost. A nil Writer has lost none.
func (w *Writer) Dropped() int {
	if w == nil {
		return 0
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.dropped
}

// Close waits for the queue, at most for Options.Linger, and returns the cause of the first loss. It does not close the destination.
func (w *Writer) Close() error {
	w.mu.Lock()
	w.closed = true
	w.changed.Signal()
	w.mu.Unlock()
	if !closedWithin(w.done, w.options.Linger/2) && !w.options.NoGaps {
		w.mu.Lock()
		w.trimLocked(lastWrites)
		w.mu.Unlock()
	}
	finished := closedWithin(w.done, w.options.Linger/2)
	w.mu.Lock()
	defer w.mu.Unlock()
	if !finished {
		w.dropLocked(nil, ErrStalled)
		w.trimLocked(0)
	}
	return w.loss
}

func closedWithin(c <-chan struct{}, limit time.Duration) bool {
	select {
	case <-c:
		return true
	case <-time.After(limit):
		return false
	}
}
