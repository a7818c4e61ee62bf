package storage

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// Backup is a snapshot that can be written as a file. The file has the format of a stored snapshot. In place of a directory id it has
// a hash of the cluster's id, or zeros.
type Backup struct {
	// Cluster is the id of the cluster that the backup comes from; "": not known. Set it before WriteTo.
	Cluster string

	meta  protocol.SnapshotMeta
	write func(io.Writer) error
	sums  blockSums
}

// NewBackup returns a backup of the data that "write" produces. "at" gives the backup's position and configuration. "write" is called once
// now, to measure the data, and again by WriteTo. It must produce the same bytes each time.
func NewBackup(at protocol.SnapshotMeta, write func(io.Writer) error) (*Backup, error) {
	b := &Backup{meta: at, write: write}
	if err := write(&b.sums); err != nil {
		return nil, fmt.Errorf("measure the backup at %v: %w", at.Position, err)
	}
	b.meta.Size, b.meta.Checksum = b.sums.size, b.sums.all
	return b, nil
}

// Size returns the size of the file in bytes.
func (b *Backup) Size() int64 { return dataAt(b.meta) + b.meta.Size + trailerBytes(b.meta.Size) }

// WriteTo writes the file. It implements io.WriterTo.
func (b *Backup) WriteTo(w io.Writer) (int64, error) {
	counted := &countingWriter{w: w}
	head := appendSnapHead(nil, originOf(b.Cluster), b.meta)
	if _, err := counted.Write(head); err != nil {
		return counted.n, err
	}
	if err := b.write(counted); err != nil {
		return counted.n, err
	}
	_, err := counted.Write(appendTrailer(nil, head, b.sums.finished()))
	return counted.n, err
}

// originOf returns what the backups of a cluster have in place of a directory id.
func originOf(cluster string) directoryID {
	if cluster == "" {
		return directoryID{}
	}
	sum := sha256.Sum256([]byte(cluster))
	return directoryID(sum[:])
}

type countingWriter struct {
	w io.Writer
	n int64
}

func (c *countingWriter) Write(p []byte) (int, error) {
	n, err := c.w.Write(p)
	c.n += int64(n)
	return n, err
}

// BackupFile is an open backup, or a snapshot file of a data directory. Its data was verified.
type BackupFile struct {
	content snapContent
	origin  directoryID
}

// OpenBackup opens a file that Backup.WriteTo wrote, and verifies every byte. The caller must call Close. Errors: ErrVersion, or
// one that names the file and the offset of the damage.
func OpenBackup(file string) (*BackupFile, error) {
	v := &dataDir{fs: vfs.Disk(), root: filepath.Dir(file)}
	h, err := v.open(filepath.Base(file))
	if err != nil {
		return nil, err
	}
	backup, bad, err := openBackup(h)
	if err != nil {
		switch {
		case errors.Is(err, errDamaged):
			err = fmt.Errorf("%s is damaged or incomplete at offset %d: %w", file, bad, err)
		case errors.Is(err, ErrVersion):
			err = fmt.Errorf("%s: %w", file, err)
		}
		return nil, errors.Join(err, h.Close())
	}
	return &backup, nil
}

func openBackup(h *handle) (BackupFile, int64, error) {
	var head [32]byte
	if _, err := h.ReadAt(head[:], 0); err != nil && !errors.Is(err, io.EOF) {
		return BackupFile{}, 0, err
	}
	origin := directoryID(head[16:]) // a backup may come from any directory
	content, bad, err := readContent(h, origin)
	if err == nil {
		bad, err = content.verify()
	}
	return BackupFile{content, origin}, bad, err
}

// ComesFrom reports whether the file says that it is a backup of this cluster. It is false for a file that does not name its cluster.
func (f *BackupFile) ComesFrom(cluster string) bool {
	return cluster != "" && f.origin == originOf(cluster)
}

// Meta describes the snapshot.
func (f *BackupFile) Meta() protocol.SnapshotMeta { return f.content.meta }

// Data returns a reader of the state. It verifies each block once more.
func (f *BackupFile) Data() io.Reader {
	return &backupData{content: &f.content, buf: make([]byte, min(snapBlockBytes, f.content.meta.Size))}
}

type backupData struct {
	content *snapContent
	block   int64  // number of the next block
	unread  []byte // the unread rest of the previous block; points into buf
	buf     []byte
}

// Read implements io.Reader.
func (d *backupData) Read(p []byte) (int, error) {
	if len(d.unread) == 0 {
		if d.block == int64(len(d.content.blocks)) {
			return 0, io.EOF
		}
		var err error
		if d.unread, err = d.content.readBlock(d.block, d.buf); err != nil {
			return 0, err
		}
		d.block++
	}
	n := copy(p, d.unread)
	d.unread = d.unread[n:]
	return n, nil
}

// Close closes the file.
func (f *BackupFile) Close() error { return f.content.Close() }
