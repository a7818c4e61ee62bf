package jepsen

import (
	"fmt"
	"io"
	"os"
)

// replay lets a history be read more than once. It keeps what it reads from a pipe in a temporary file.
type replay struct {
	in    io.Reader
	file  io.ReadSeeker // "in", if it can go back
	start int64         // in file

	kept *os.File
	size int64
	err  error // why "kept" is not complete
}

func newReplay(in io.Reader) *replay {
	r := &replay{in: in}
	if file, ok := in.(io.ReadSeeker); ok {
		if start, err := file.Seek(0, io.SeekCurrent); err == nil {
			r.file, r.start = file, start
			return r
		}
	}
	if r.kept, r.err = os.CreateTemp("", "whitewater-history-"); r.err == nil {
		r.err = os.Remove(r.kept.Name())
	}
	return r
}

// fromStart returns a reader of the whole history.
func (r *replay) fromStart() (io.Reader, error) {
	switch {
	case r.file != nil:
		_, err := r.file.Seek(r.start, io.SeekStart)
		return r.file, err
	case r.size > 0 && r.err != nil:
		return nil, fmt.Errorf("the history must be read twice, but it could not be kept: %w: give it as a file", r.err)
	}
	return io.MultiReader(io.NewSectionReader(r.kept, 0, r.size), io.TeeReader(r.in, r)), nil
}

// Write keeps what was read. Most histories are read only once, so an error counts only at the second time.
func (r *replay) Write(p []byte) (int, error) {
	if r.size += int64(len(p)); r.err == nil {
		_, r.err = r.kept.Write(p)
	}
	return len(p), nil
}

func (r *replay) close() {
	if r.kept != nil {
		_ = r.kept.Close() // nobody reads it again
	}
}
