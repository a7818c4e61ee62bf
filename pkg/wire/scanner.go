package wire

import (
	"errors"
	"io"
)

const (
	firstBuffer   = 4 << 10
	busyBuffer    = 32 << 10 // the buffer grows to this size if reads keep filling it
	keptBuffer    = 64 << 10 // a larger buffer is freed after smallInARow small frames
	smallInARow   = 64
	internedNames = 64
)

// Scanner splits a stream into frames without decoding their bodies. It reads ahead, so its reader needs no buffer.
// Its own buffer grows only with received bytes, whatever lengths a frame declares. It rejects a frame
// as soon as the declared lengths exceed the limits.
type Scanner struct {
	r      io.Reader
	limits Limits

	buf        []byte // buf[start:end] has been read and not yet returned
	start, end int
	filled     bool        // the last read filled buf
	walker     valueWalker // finds the end of the frame that begins at start
	taken      uint64      // frames returned
	small      int         // successive frames that needed at most a quarter of buf
	readErr    error       // error that came with the last bytes read; the next fill returns it
	err        error       // the first bad frame; permanent
	names      map[string]string
}

// NewScanner returns a Scanner that reads from r.
func NewScanner(r io.Reader, limits Limits) *Scanner {
	return &Scanner{r: r, limits: limits.WithDefaults(), walker: newValueWalker(), names: make(map[string]string)}
}

// Next returns the next frame, which is valid until the next call of Next.
//
// At the end of the stream it returns io.EOF, or io.ErrUnexpectedEOF inside a frame. After a frame that is malformed or
// too large, this and every later call return the same FrameError. Other errors come from the reader. After
// a temporary one, such as a missed read deadline, Next can be called again and continues without losing a byte.
func (s *Scanner) Next() (Frame, error) {
	for s.err == nil {
		if err := checkStart(s.buf[s.start:s.end]); err != nil {
			s.err = err
			break
		}
		done, err := s.walker.walk(s.buf[s.start:s.end], s.limits)
		if err != nil {
			s.err = err
			break
		}
		if done {
			return s.take()
		}
		if err := s.fill(); err != nil {
			return Frame{}, err
		}
	}
	return Frame{}, s.err
}

// Ready reports whether the next frame is in the buffer, so that Next returns it without reading.
func (s *Scanner) Ready() bool {
	held := s.buf[s.start:s.end]
	if s.err != nil || len(held) == 0 || checkStart(held) != nil {
		return false
	}
	done, err := s.walker.walk(held, s.limits)
	s.err = err // Next must return this error, and the walker reports it only once
	return done && err == nil
}

// Partial returns the received bytes of an incomplete frame. Call it after Next has returned an error. The result is
// valid until the next call of Next.
func (s *Scanner) Partial() []byte { return s.buf[s.start:s.end] }

func (s *Scanner) take() (Frame, error) {
	n := int(s.walker.pos)
	f, method, err := splitFrame(s.buf[s.start : s.start+n : s.start+n])
	if err != nil {
		s.err = err
		return Frame{}, err
	}
	f.Method = s.intern(method)
	s.start += n
	s.taken++
	s.walker = newValueWalker()
	if n > len(s.buf)/4 {
		s.small = 0
	} else {
		s.small++
	}
	return f, nil
}

// intern returns name as a string. It allocates only for the first use of a name, up to internedNames names.
func (s *Scanner) intern(name []byte) string {
	if len(name) == 0 {
		return ""
	}
	if known, ok := s.names[string(name)]; ok {
		return known
	}
	known := string(name)
	if len(s.names) < internedNames {
		s.names[known] = known
	}
	return known
}

// fill makes room in the buffer and reads once.
func (s *Scanner) fill() error {
	if err := s.readErr; err != nil {
		s.readErr = nil
		return s.ended(err)
	}
	s.makeRoom()
	n, err := s.r.Read(s.buf[s.end:])
	s.end += n
	s.filled = s.end == len(s.buf)
	if n > 0 {
		s.readErr = err
		return nil
	}
	if err == nil {
		return nil
	}
	return s.ended(err)
}

func (s *Scanner) ended(err error) error {
	if errors.Is(err, io.EOF) && s.start < s.end {
		return io.ErrUnexpectedEOF
	}
	return err
}

// makeRoom ensures that at least one byte after end is free. It grows the buffer when a frame fills all of it, at most to
// the frame limit, and when reads keep filling a short buffer. It frees a large buffer after many small frames.
// Otherwise it moves the content to the front if little room is left.
func (s *Scanner) makeRoom() {
	if s.start == s.end {
		s.start, s.end = 0, 0
	}
	held := s.end - s.start
	switch {
	case len(s.buf) > keptBuffer && s.small > smallInARow && held < firstBuffer, len(s.buf) == 0:
		s.move(firstBuffer)
	case s.filled && len(s.buf) < busyBuffer && s.limits.MaxFrameBytes >= busyBuffer:
		s.move(2 * len(s.buf))
	case len(s.buf)-s.end >= len(s.buf)/4, s.start == 0 && s.end < len(s.buf):
	case held == len(s.buf):
		s.move(min(2*held, max(s.limits.MaxFrameBytes, firstBuffer)))
	default:
		s.end = copy(s.buf, s.buf[s.start:s.end])
		s.start = 0
	}
}

func (s *Scanner) move(size int) {
	buf := make([]byte, size)
	s.end = copy(buf, s.buf[s.start:s.end])
	s.buf, s.start, s.small = buf, 0, 0
}
