package watch

import (
	"io"
	"iter"

	"whitewater/internal/network/request"
)

// reader lets a parser that pulls bytes read segments that are pushed. The parser is a coroutine, so it has done all that it can with one
// segment before the next is looked at.
type reader struct {
	stream *request.Stream
	data   []byte
	fed    int64 // bytes before the present segment
	ended  bool
	wait   func(struct{}) bool
	resume func() (struct{}, bool)
	stop   func()
}

func newReader(parse func(*request.Stream) error) *reader {
	r := &reader{}
	r.stream = request.NewStream(r)
	r.resume, r.stop = iter.Pull(func(wait func(struct{}) bool) {
		defer func() { _ = recover() }() // see Read; nor may a mistake of a parser end the run
		r.wait = wait
		_ = parse(r.stream) // each error has the same consequence
	})
	return r
}

// isIdle reports whether the parser is between two messages.
func (r *reader) isIdle() bool { return r.stream.Segment == 0 || r.stream.IsIdle() }

// Read implements [io.Reader]. After stop, no more code of the parser may run, because that would not hold the watcher's lock.
func (r *reader) Read(into []byte) (int, error) {
	for len(r.data) == 0 {
		if r.ended {
			return 0, io.EOF
		} else if !r.wait(struct{}{}) {
			panic(io.ErrClosedPipe)
		}
	}
	n := copy(into, r.data)
	r.data = r.data[n:]
	return n, nil
}

// feed passes bytes to the parser, or nil for the end. It reports whether the parser could read them.
func (r *reader) feed(data []byte) bool {
	r.data, r.ended = data, data == nil
	r.stream.Segment++
	_, waits := r.resume()
	r.data = nil
	r.fed += int64(len(data))
	return waits || r.ended
}
