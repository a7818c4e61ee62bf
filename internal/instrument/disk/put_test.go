//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// put is the operation "put FILE HOW OFFSET LENGTH FROM" of the test program. It makes one call that changes a span of a file. The data
// comes from the file "source" beside the data directory, at the offset FROM. A short write is reported as an error.
type put struct {
	how          string
	offset, from int64
	length       int
	to, source   int
}

// writeCalls are the values of HOW that write at any offset.
var writeCalls = []string{"write", "pwrite", "writev", "pwritev", "dsync", "sendfile", "splice", "copy", "copy-at"}

func performPut(name, how string, numbers []string) error {
	p := put{how: how}
	_, _ = fmt.Sscan(strings.Join(numbers, " "), &p.offset, &p.length, &p.from) // missing numbers are 0
	flags := map[string]int{"append": unix.O_APPEND, "dsync": unix.O_DSYNC, "direct": unix.O_DIRECT}[how]
	var err error
	if p.to, err = unix.Open(name, unix.O_WRONLY|unix.O_CREAT|flags, 0o644); err != nil {
		return err
	}
	switch how {
	case "hold": // keeps the file open
		return nil
	case "allocate":
		err = unix.Fallocate(p.to, 0, p.offset, int64(p.length))
	case "reserve":
		err = unix.Fallocate(p.to, unix.FALLOC_FL_KEEP_SIZE, p.offset, int64(p.length))
	case "punch":
		err = unix.Fallocate(p.to, unix.FALLOC_FL_KEEP_SIZE|unix.FALLOC_FL_PUNCH_HOLE, p.offset, int64(p.length))
	case "resize":
		err = unix.Ftruncate(p.to, p.offset)
	default:
		err = p.write()
	}
	return errors.Join(err, unix.Close(p.to))
}

func (p put) write() error {
	source, err := os.Open("../source")
	data, mapErr := unix.Mmap(-1, 0, p.length, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err := errors.Join(err, mapErr); err != nil {
		return err
	}
	defer source.Close()
	p.source = int(source.Fd())
	_, err = source.ReadAt(data, p.from)
	_, fromErr := source.Seek(p.from, io.SeekStart)
	_, toErr := unix.Seek(p.to, p.offset, io.SeekStart)
	if err := errors.Join(err, fromErr, toErr); err != nil {
		return err
	}
	count, end, err := p.call(data)
	switch {
	case err != nil:
		return err
	case end != p.offset+int64(count):
		return fmt.Errorf("the offset is %d after %d bytes", end, count)
	case count < p.length:
		return fmt.Errorf("wrote %d", count)
	}
	return nil
}

// call makes the call. end is the offset after it, as far as the kernel advances one.
func (p put) call(data []byte) (count int, end int64, err error) {
	parts, from, to := [][]byte{data[:len(data)/8], nil, data[len(data)/8:]}, p.from, p.offset
	switch p.how {
	case "pwrite":
		count, err = unix.Pwrite(p.to, data, to)
		return count, to + int64(count), err
	case "pwritev":
		count, err = unix.Pwritev(p.to, parts, to)
		return count, to + int64(count), err
	case "copy-at":
		count, err = unix.CopyFileRange(p.source, &from, p.to, &to, p.length, 0)
		return count, min(to, p.offset+from-p.from), err
	case "writev":
		count, err = unix.Writev(p.to, parts)
	case "sendfile":
		count, err = unix.Sendfile(p.to, p.source, &from, p.length)
	case "copy":
		count, err = unix.CopyFileRange(p.source, nil, p.to, nil, p.length, 0)
	case "splice": // asks for more than the pipe holds
		var pipe [2]int
		_ = unix.Pipe(pipe[:])
		_, _ = unix.Write(pipe[1], data)
		spliced, spliceErr := unix.Splice(pipe[0], nil, p.to, nil, 1<<20, 0)
		count, err = int(spliced), spliceErr
	default:
		count, err = unix.Write(p.to, data)
	}
	end, _ = unix.Seek(p.to, 0, io.SeekCurrent)
	return count, end, err
}
