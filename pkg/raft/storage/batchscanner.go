package storage

import (
	"bufio"
	"errors"
	"fmt"
	"io"
)

// scanBuffer is the size of the buffer for reading a segment.
const scanBuffer = 256 << 10

// batchScanner reads the batches of one segment in order.
type batchScanner struct {
	name string
	at   place // place of the next batch
	last int64 // offset of the batch that next returned last; 0 before the first
	size int64 // size of the file
	r    *bufio.Reader
}

func newBatchScanner(h *handle, at place, size int64) *batchScanner {
	rest := io.NewSectionReader(h, at.offset, size-at.offset)
	return &batchScanner{name: h.name, at: at, size: size, r: bufio.NewReaderSize(rest, int(min(scanBuffer, size)))}
}

// next returns the next batch after verifying it. It returns io.EOF if the file ends after a whole batch, errDamaged if
// the bytes do not verify, and another error if they cannot be read. It allocates no more than the rest of the file.
func (s *batchScanner) next() ([]byte, error) {
	room := s.size - s.at.offset
	if room == 0 {
		return nil, io.EOF
	}
	head, err := s.r.Peek(int(min(batchHeadBytes, room)))
	if err != nil {
		return nil, s.readError(err)
	}
	size, err := parseBatchHead(head, s.at, room)
	if err != nil {
		return nil, err
	}
	batch := make([]byte, size)
	if _, err := io.ReadFull(s.r, batch); err != nil {
		return nil, s.readError(err)
	}
	if err := checkBatch(batch, s.at); err != nil {
		return nil, err
	}
	s.last = s.at.offset
	s.at.offset += size
	return batch, nil
}

// readError adds the place to a read error. The result is never io.EOF, so a failed read cannot look like the end of
// the log.
func (s *batchScanner) readError(err error) error {
	return readError(s.name, s.at.offset, err)
}

func readError(name string, offset int64, err error) error {
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return fmt.Errorf("read %s at offset %d: %w", name, offset, err)
}

// findBatch searches for a whole batch that begins in [from.offset, size). Only the last batch can be torn. So if a whole batch follows
// invalid bytes, those bytes are damage and not a torn write.
func findBatch(h *handle, from place, size int64) (offset int64, found bool, err error) {
	window := make([]byte, min(scanBuffer, max(size-from.offset, 0)))
	for at := from; at.offset+batchHeadBytes+batchTailBytes <= size; {
		n := min(int64(len(window)), size-at.offset)
		if _, err := h.ReadAt(window[:n], at.offset); err != nil && !errors.Is(err, io.EOF) {
			return 0, false, readError(h.name, at.offset, err)
		}
		i := int64(0)
		for ; i+batchHeadBytes <= n; i += alignment {
			candidate := place{at.directory, at.segment, at.offset + i}
			whole, err := isBatch(h, window[i:n], candidate, size)
			if err != nil || whole {
				return candidate.offset, whole, err
			}
		}
		at.offset += i
	}
	return 0, false, nil
}

// isBatch reports whether there is a whole batch at a place. head has the first bytes at that place.
func isBatch(h *handle, head []byte, at place, size int64) (bool, error) {
	length, err := parseBatchHead(head, at, size-at.offset)
	if err != nil {
		return false, nil
	}
	batch := make([]byte, length)
	if _, err := h.ReadAt(batch, at.offset); err != nil && !errors.Is(err, io.EOF) {
		return false, readError(h.name, at.offset, err)
	}
	return checkBatch(batch, at) == nil, nil
}
