package record

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
)

// MaxLineBytes bounds a line. The longest lines are events with many entries.
const MaxLineBytes = 64 << 20

// errLongLine is returned by Reader.Next.
var errLongLine = fmt.Errorf("the line has more than %d bytes", MaxLineBytes)

// Writer writes values as lines. Several goroutines may use it.
type Writer struct {
	mu sync.Mutex // guards w
	w  io.Writer  // nil discards
}

// NewWriter returns a Writer to w. If w is nil it discards everything.
func NewWriter(w io.Writer) *Writer { return &Writer{w: w} }

// Write appends one line.
func (w *Writer) Write(value any) error {
	if w.w == nil {
		return nil
	}
	line, err := json.Marshal(value)
	if err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	_, err = w.w.Write(append(line, '\n'))
	return err
}

// Reader reads lines.
type Reader struct {
	r   *bufio.Reader
	max int // maximum length of a line in bytes
}

// NewReader returns a Reader of r.
func NewReader(r io.Reader) *Reader { return &Reader{bufio.NewReaderSize(r, 1<<16), MaxLineBytes} }

// Next returns the next line without its newline, and io.EOF after the last complete line.
func (r *Reader) Next() ([]byte, error) {
	var line []byte
	for {
		part, err := r.r.ReadSlice('\n')
		if len(line)+len(part) > r.max {
			return nil, errLongLine
		}
		line = append(line, part...)
		if err == nil {
			return bytes.TrimSuffix(line, []byte("\n")), nil
		}
		if !errors.Is(err, bufio.ErrBufferFull) {
			return nil, err
		}
	}
}
