package storage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"sync"

	"whitewater/internal/base/plural"
	"whitewater/pkg/raft/protocol"
)

// SnapshotReader reads the data of one snapshot. It verifies every byte before it returns it, and returns a
// CorruptError for damaged data. Size returns the length of the data in bytes. ReadAt may be called concurrently. The
// file is not removed before Close.
type SnapshotReader = interface {
	io.ReaderAt
	io.Closer
	Size() int64
}

// OpenSnapshot opens a stored snapshot. It returns ErrNoSnapshot if it is not stored, or not any more.
func (l *Log) OpenSnapshot(meta protocol.SnapshotMeta) (SnapshotReader, error) {
	s := l.snapshots
	s.mu.Lock()
	one := s.findLocked(meta)
	if one == nil || s.closed {
		s.mu.Unlock()
		return nil, fmt.Errorf("%w: at %v, %s, checksum %08x", ErrNoSnapshot, meta.Position, plural.Count(meta.Size, "byte"), meta.Checksum)
	}
	one.readers++ // from now on the file is not removed
	s.mu.Unlock()
	content, err := s.open(snapshotName(meta))
	if err == nil && content.meta != meta {
		err = errors.Join(s.dir.corrupt(snapshotName(meta), 0, errors.New("the file now contains another snapshot")), content.Close())
	}
	if err != nil {
		s.unpin(one)
		return nil, err
	}
	return &snapshotReader{snapshots: s, stored: one, content: content}, nil
}

// open opens a snapshot file and verifies everything except its data. It returns a CorruptError, ErrVersion, or an
// error of the file system.
func (s *snapshots) open(name string) (snapContent, error) {
	h, err := s.dir.open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return snapContent{}, s.dir.corrupt(name, 0, errors.New("the snapshot is missing"))
	}
	if err != nil {
		return snapContent{}, err
	}
	content, bad, err := readContent(h, s.directory)
	if err == nil {
		return content, nil
	}
	switch {
	case errors.Is(err, errDamaged):
		err = s.dir.corrupt(name, bad, err)
	case errors.Is(err, ErrVersion):
		err = fmt.Errorf("%s: %w", s.dir.path(name), err)
	}
	return snapContent{}, errors.Join(err, h.Close())
}

// unpin ends the use of a snapshot by a reader.
func (s *snapshots) unpin(one *storedSnapshot) {
	s.mu.Lock()
	one.readers--
	s.mu.Unlock()
	s.prune()
}

type snapshotReader struct {
	snapshots *snapshots
	stored    *storedSnapshot
	content   snapContent

	mu     sync.Mutex // guards the fields below; held while a block is read
	buf    []byte
	block  int64 // the number of the block in buf, unless buf is empty
	closed bool
}

func (r *snapshotReader) Size() int64 { return r.content.meta.Size }

// ReadAt reads and verifies whole blocks. It keeps the last one for sequential reading.
func (r *snapshotReader) ReadAt(p []byte, offset int64) (n int, err error) {
	if offset < 0 {
		return 0, fmt.Errorf("read a snapshot at the negative offset %d", offset)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return 0, fs.ErrClosed
	}
	for n < len(p) {
		at := offset + int64(n)
		if at >= r.Size() {
			return n, io.EOF
		}
		block, err := r.load(at / snapBlockBytes)
		if err != nil {
			return n, err
		}
		n += copy(p[n:], block[at%snapBlockBytes:])
	}
	return n, nil
}

func (r *snapshotReader) load(block int64) ([]byte, error) {
	if len(r.buf) > 0 && r.block == block {
		return r.buf, nil
	}
	if r.buf == nil {
		r.buf = make([]byte, 0, min(snapBlockBytes, r.Size()))
	}
	buf, err := r.content.readBlock(block, r.buf[:cap(r.buf)])
	if err != nil {
		r.buf = r.buf[:0]
		if errors.Is(err, errDamaged) {
			err = r.snapshots.dir.corrupt(r.content.name, dataAt(r.content.meta)+block*snapBlockBytes, err)
		}
		return nil, err
	}
	r.buf, r.block = buf, block
	return buf, nil
}

// Close allows the file to be removed.
func (r *snapshotReader) Close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return fs.ErrClosed
	}
	r.closed = true
	err := r.content.Close()
	r.snapshots.unpin(r.stored)
	return err
}
