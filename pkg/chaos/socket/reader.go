package socket

import (
	"io"
	"net"
	"os"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// ReadBytes is the most that is read at once. Waking the receiving process costs more than copying, so forwarding is twice as fast with 1
// MiB reads as with 64 KiB reads.
const ReadBytes = 1 << 20

// Buffer holds bytes that have been read.
type Buffer struct {
	bytes [ReadBytes]byte
	used  int
}

// Buffers keeps unused buffers until the garbage collector removes them. The zero value has none.
type Buffers struct{ pool sync.Pool }

func (b *Buffers) get() *Buffer {
	if x, ok := b.pool.Get().(*Buffer); ok {
		return x
	}
	return new(Buffer)
}

// Reader reads from one socket. It has no buffer while it waits.
type Reader struct {
	Buffers *Buffers

	// Set once, so that a read does not allocate.
	in     syscall.RawConn
	onRead func(fd uintptr) bool

	most   int // the byte limit of the current read
	buffer *Buffer
	n      int
	err    error
}

// Read waits for data and returns up to min(most, ReadBytes) bytes. The second result is the buffer that holds the data: pass it to
// Recycle. Small data is copied, and then the buffer is nil. Every call must be for the same socket.
func (r *Reader) Read(src *net.TCPConn, most int) (data []byte, in *Buffer, err error) {
	if r.in == nil {
		if r.in, err = src.SyscallConn(); err != nil {
			return nil, nil, err
		}
		r.onRead = r.readFrom
	}
	r.most, r.n, r.err = min(most, ReadBytes), 0, nil
	if err := r.in.Read(r.onRead); err != nil {
		return nil, nil, err
	}
	b := r.buffer
	r.buffer = nil
	if r.n >= ReadBytes/2 {
		b.used = r.n
		return b.bytes[:r.n:r.n], b, nil
	}
	defer r.Buffers.pool.Put(b)
	switch {
	case r.err != nil:
		return nil, nil, &net.OpError{Op: "read", Net: "tcp", Source: src.LocalAddr(), Addr: src.RemoteAddr(), Err: os.NewSyscallError("read", r.err)}
	case r.n == 0:
		return nil, nil, io.EOF
	}
	return append([]byte(nil), b.bytes[:r.n]...), nil, nil
}

// readFrom reads once. It reports whether there was data, an end or an error.
func (r *Reader) readFrom(fd uintptr) bool {
	b := r.Buffers.get()
	for {
		n, err := unix.Read(int(fd), b.bytes[:r.most])
		switch err {
		case unix.EINTR:
		case unix.EAGAIN:
			r.Buffers.pool.Put(b)
			return false
		default:
			r.n, r.err, r.buffer = max(n, 0), err, b
			return true
		}
	}
}

// Recycle declares that `done`, a slice of b, is no longer needed. After the last slice, b returns to the pool. Pass the
// slices of a buffer in order. b can be nil. If the last slice is never passed, the garbage collector frees b.
func (r *Reader) Recycle(b *Buffer, done []byte) {
	if b != nil && len(done) > 0 && &done[len(done)-1] == &b.bytes[b.used-1] {
		r.Buffers.pool.Put(b)
	}
}
