package storage

import (
	"errors"
	"io/fs"

	"whitewater/pkg/raft/protocol"
)

// snapshotWriter writes a snapshot to a temporary file.
type snapshotWriter struct {
	dir      *dataDir
	file     *handle
	meta     protocol.SnapshotMeta // Size and Checksum are those of the data written so far
	sums     blockSums
	unsynced int64
}

// newSnapshotWriter creates a file with the given name, for a snapshot with at's position and configuration.
func newSnapshotWriter(v *dataDir, name string, at protocol.SnapshotMeta) (*snapshotWriter, error) {
	// The file may exist if an earlier attempt could not remove it.
	if err := v.remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	h, err := v.create(name)
	if err != nil {
		return nil, err
	}
	at.Size, at.Checksum = 0, 0
	return &snapshotWriter{dir: v, file: h, meta: at}, nil
}

// append writes more of the data.
func (d *snapshotWriter) append(p []byte) error {
	if err := d.dir.write(d.file, p, dataAt(d.meta)+d.meta.Size); err != nil {
		return err
	}
	_, _ = d.sums.Write(p) // it never fails
	d.meta.Size, d.meta.Checksum = d.sums.size, d.sums.all
	d.unsynced += int64(len(p))
	if d.unsynced < snapSyncBytes {
		return nil
	}
	d.unsynced = 0
	return d.dir.sync(d.file, dataAt(d.meta)+d.meta.Size)
}

// finish writes the header and the checksums, and makes the file durable. The file keeps its temporary name.
func (d *snapshotWriter) finish(directory directoryID) error {
	head := appendSnapHead(nil, directory, d.meta)
	if err := d.dir.write(d.file, head, 0); err != nil {
		return err
	}
	trailer, at := appendTrailer(nil, head, d.sums.finished()), dataAt(d.meta)+d.meta.Size
	if err := d.dir.write(d.file, trailer, at); err != nil {
		return err
	}
	return d.dir.sync(d.file, at+int64(len(trailer)))
}

// discard closes and removes the file. Errors are ignored, because an old file is replaced by the next writer.
func (d *snapshotWriter) discard() {
	_ = d.file.Close()
	_ = d.dir.remove(d.file.name)
}

// blockSums computes the checksums of the data that is written to it.
type blockSums struct {
	size   int64
	all    uint32   // checksum of all data
	blocks []uint32 // checksums of the complete blocks
	block  uint32   // checksum of the current block so far
}

// Write implements io.Writer. It never fails.
func (s *blockSums) Write(p []byte) (int, error) {
	written := len(p)
	s.all = checksum(s.all, p)
	for len(p) > 0 {
		n := min(int64(len(p)), snapBlockBytes-s.size%snapBlockBytes)
		s.block = checksum(s.block, p[:n])
		p, s.size = p[n:], s.size+n
		if s.size%snapBlockBytes == 0 {
			s.blocks, s.block = append(s.blocks, s.block), 0
		}
	}
	return written, nil
}

// finished returns the checksums of all blocks, also of an incomplete last one.
func (s *blockSums) finished() []uint32 {
	if s.size%snapBlockBytes == 0 {
		return s.blocks
	}
	return append(s.blocks, s.block)
}
