//go:build !linux || portable

package socket

import "net"

// Splicer copies from socket to socket through a buffer, because only Linux has splice(2).
type Splicer struct {
	Pipes *Pipes

	reader Reader
	writer Writer
	held   []byte  // received and not sent
	buffer *Buffer // contains held, or is nil
}

// PipeBytes is the most that a Splicer holds.
const PipeBytes = ReadBytes

// Copy copies until src ends (io.EOF), one side fails, a deadline passes, or stop returns true. At most one of the errors is set. Bytes that
// have been received and not sent stay in the Splicer. Every call must be for the same sockets.
func (s *Splicer) Copy(dst, src *net.TCPConn, received, sent Counter, stop func() bool) (srcErr, dstErr error) {
	s.reader.Buffers = &s.Pipes.buffers
	for {
		if len(s.held) == 0 {
			s.Release()
			if s.held, s.buffer, srcErr = s.reader.Read(src, PipeBytes); srcErr != nil {
				return srcErr, nil
			}
			received.Add(len(s.held))
		}
		if stop() {
			return nil, nil
		}
		n, err := s.writer.Write(dst, s.held)
		sent.Add(n)
		s.reader.Recycle(s.buffer, s.held[:n])
		s.held = s.held[n:]
		if err != nil {
			return nil, err
		}
	}
}

// TakeBack returns the bytes that have been received and not sent.
func (s *Splicer) TakeBack() ([]byte, error) {
	defer s.Release()
	return s.held, nil
}

// Release gives up the buffer.
func (s *Splicer) Release() { s.held, s.buffer = nil, nil }

// Pipes keeps the unused buffers of Splicers.
type Pipes struct{ buffers Buffers }

// MaxIdlePipes is the number of pipes that Pipes keeps.
const MaxIdlePipes = 0

// Close does nothing, because the garbage collector frees the buffers.
func (*Pipes) Close() {}
