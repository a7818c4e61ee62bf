package kv

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"whitewater/pkg/raft/storage"
)

// A snapshot begins with these two. docs/raftnode/formats.md describes the rest. It has no checksums: the storage adds them,
// and verifies all data that it returns.
const (
	snapshotMagic   = "wwkv"
	snapshotVersion = 2 // the version that is written; blockVersion is read too

	snapshotHeadBytes = 8
)

// readBytes is the size of the read buffer, and of the chunks in which a long value is allocated and read.
const readBytes = 64 << 10

// SnapshotError is returned for a snapshot that cannot be read or has another format.
type SnapshotError struct {
	Offset int64 // position of the first wrong byte
	Err    error
}

func (e *SnapshotError) Error() string {
	return fmt.Sprintf("bad snapshot at byte %d: %v", e.Offset, e.Err)
}
func (e *SnapshotError) Unwrap() error { return e.Err }

// snapshotReader reads the numbers and texts of a snapshot. After an error every method returns zero values.
type snapshotReader struct {
	r      *bufio.Reader
	offset int64        // position of the next byte, without the heads of blocks
	blocks *blockReader // what r reads from; nil unless the version is blockVersion
	err    error        // a *SnapshotError
}

func newSnapshotReader(ctx context.Context, r io.Reader) *snapshotReader {
	s := &snapshotReader{r: bufio.NewReaderSize(contextReader{ctx, r}, readBytes)}
	head := s.bytes(snapshotHeadBytes)
	if s.err != nil {
		return s
	}
	magic, version := string(head[:len(snapshotMagic)]), binary.BigEndian.Uint32(head[len(snapshotMagic):])
	switch {
	case magic != snapshotMagic:
		s.fail(0, "it begins with %q instead of %q: this is not a snapshot of the key-value state", magic, snapshotMagic)
	case version == blockVersion:
		s.blocks = newBlockReader(s.r)
		s.r = bufio.NewReaderSize(s.blocks, readBytes)
	case version != snapshotVersion:
		s.fail(int64(len(snapshotMagic)), "%w %d of the key-value state: this program reads versions %d to %d; run the version that wrote it",
			storage.ErrVersion, version, blockVersion, snapshotVersion)
	}
	return s
}

// contextReader fails when its context has ended.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

func (c contextReader) Read(p []byte) (int, error) {
	if c.ctx.Err() != nil {
		return 0, context.Cause(c.ctx)
	}
	return c.r.Read(p)
}

// fail records an error, unless one is already recorded.
func (s *snapshotReader) fail(offset int64, format string, args ...any) {
	if s.blocks != nil {
		offset = s.blocks.withHeads(offset)
	}
	if s.err == nil {
		s.err = &SnapshotError{Offset: offset, Err: fmt.Errorf(format, args...)}
	}
}

// readFailed records an error of the underlying reader. It is only called where more data is needed, so io.EOF is an error too.
func (s *snapshotReader) readFailed(err error) {
	s.fail(s.offset, "read: %w", unexpectedEOF(err))
}

func unexpectedEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

// number reads a varint that must be in [least, most]. It rejects a varint that is not in its shortest form.
func (s *snapshotReader) number(what string, least, most uint64) uint64 {
	start := s.offset
	var v uint64
	for shift := 0; s.err == nil; shift += 7 {
		digit, err := s.r.ReadByte()
		if err != nil {
			s.readFailed(err)
			break
		}
		s.offset++
		if shift == 63 && digit > 1 || shift > 0 && digit == 0 {
			s.fail(start, "%s: the number is too long", what)
			break
		}
		v |= uint64(digit&0x7f) << shift
		if digit < 0x80 {
			break
		}
	}
	switch {
	case s.err != nil:
		return 0
	case least == most && v != least:
		s.fail(start, "%s %d must be %d", what, v, least)
		return 0
	case v < least || v > most:
		s.fail(start, "%s %d must be from %d to %d", what, v, least, most)
		return 0
	}
	return v
}

// bytes reads n bytes. It allocates memory as data arrives, because a damaged n may be huge.
func (s *snapshotReader) bytes(n uint64) []byte {
	var p []byte
	for s.err == nil && uint64(len(p)) < n {
		start := len(p)
		p = append(p, make([]byte, min(n-uint64(start), readBytes))...)
		read, err := io.ReadFull(s.r, p[start:])
		s.offset += int64(read)
		if err != nil {
			s.readFailed(err)
		}
	}
	if s.err != nil {
		return nil
	}
	return p
}

// end rejects data after the last record.
func (s *snapshotReader) end() {
	if s.err != nil {
		return
	}
	switch _, err := s.r.ReadByte(); {
	case err == nil:
		s.fail(s.offset, "more data follows the last record")
	case !errors.Is(err, io.EOF):
		s.readFailed(err)
	}
}
