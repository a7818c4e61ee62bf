package storage

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"syscall"

	"whitewater/pkg/raft/protocol"
)

const (
	savingName    = snapDir + "/saving"
	receivingName = snapDir + "/receiving"

	keptSnapshots = 2 // how many usable snapshots are kept
	maxPending    = 4 // how many snapshots are kept that are not usable yet
)

// snapshots manages the snapshot files of a data directory. The package comment gives the order of the locks.
type snapshots struct {
	dir       *dataDir
	directory directoryID
	logger    *slog.Logger
	minFree   int64
	reclaim   bool

	save     sync.Mutex      // held by SaveSnapshot
	receive  sync.Mutex      // guards incoming
	incoming *snapshotWriter // the snapshot that is being received; nil: none
	wanted   protocol.SnapshotMeta
	names    sync.Mutex // held while files in snap/ are renamed or removed

	mu     sync.Mutex        // guards the fields below; never held during I/O
	log    termIndex         // terms of the durable log
	stored []*storedSnapshot // ascending by index
	closed bool
}

// storedSnapshot is a durable snapshot file.
type storedSnapshot struct {
	meta protocol.SnapshotMeta
	// usable means that this node can start from the snapshot, because the durable log has its position. Other snapshots
	// were received and not installed yet, or are ahead of the durable log.
	usable  bool
	readers int
}

// newestUsableLocked returns the newest usable snapshot, or zero.
func (s *snapshots) newestUsableLocked() protocol.SnapshotMeta {
	for _, one := range slices.Backward(s.stored) {
		if one.usable {
			return one.meta
		}
	}
	return protocol.SnapshotMeta{}
}

func (s *snapshots) newestUsable() protocol.SnapshotMeta {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.newestUsableLocked()
}

// findLocked returns the snapshot that meta describes, or nil.
func (s *snapshots) findLocked(meta protocol.SnapshotMeta) *storedSnapshot {
	i := slices.IndexFunc(s.stored, func(one *storedSnapshot) bool { return one.meta == meta })
	if i < 0 {
		return nil
	}
	return s.stored[i]
}

func (s *snapshots) has(meta protocol.SnapshotMeta) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.findLocked(meta) != nil
}

// newestIn returns the newest snapshot that is usable now, or will be once the given log is durable.
func (s *snapshots) newestIn(log *termIndex) protocol.SnapshotMeta {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, one := range slices.Backward(s.stored) {
		if one.usable || log.holds(one.meta.Position) {
			return one.meta
		}
	}
	return protocol.SnapshotMeta{}
}

// setLog records the state of the durable log, and which snapshots it makes usable.
func (s *snapshots) setLog(log *termIndex) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.log = log.clone()
	for _, one := range s.stored {
		one.usable = one.usable || log.holds(one.meta.Position)
	}
}

// checkNewer returns errOldSnapshot if the index is not above the newest usable snapshot, and ErrClosed after Close.
func (s *snapshots) checkNewer(at protocol.Index) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return ErrClosed
	}
	if at <= s.newestUsableLocked().Index {
		return errOldSnapshot
	}
	return nil
}

// publish gives a finished snapshot its final name, durably.
func (s *snapshots) publish(d *snapshotWriter) error {
	s.names.Lock()
	defer s.names.Unlock()
	if err := s.checkNewer(d.meta.Index); err != nil {
		return err
	}
	if err := s.dir.rename(d.file.name, snapshotName(d.meta)); err != nil {
		return err
	}
	if err := s.dir.syncDir(snapDir); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.findLocked(d.meta) == nil {
		s.insertLocked(&storedSnapshot{meta: d.meta, usable: s.log.holds(d.meta.Position)})
	}
	return nil
}

// insertLocked adds a snapshot and keeps the order.
func (s *snapshots) insertLocked(one *storedSnapshot) {
	i := slices.IndexFunc(s.stored, func(other *storedSnapshot) bool { return other.meta.Index > one.meta.Index })
	if i < 0 {
		i = len(s.stored)
	}
	s.stored = slices.Insert(s.stored, i, one)
}

// prune removes the files that are not needed. A file that cannot be removed stays until the next Open.
func (s *snapshots) prune() {
	keep := keptSnapshots
	if s.scarce() {
		keep = 1
	}
	s.names.Lock()
	defer s.names.Unlock()
	var files []string
	for _, meta := range s.takeUnneeded(keep) {
		files = append(files, snapshotName(meta))
	}
	if err := s.dir.remove(files...); err != nil {
		s.logger.Warn("could not remove old snapshots", "files", files, "err", err)
	}
}

// takeUnneeded removes unneeded snapshots from s.stored, and returns them. It keeps the "keep" newest
// usable ones, the four newest that are not usable yet, and all that are being read.
func (s *snapshots) takeUnneeded(keep int) []protocol.SnapshotMeta {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil
	}
	var unneeded []protocol.SnapshotMeta
	newest, usable, pending := s.newestUsableLocked().Index, 0, 0
	kept := make([]*storedSnapshot, 0, len(s.stored))
	for _, one := range slices.Backward(s.stored) {
		needed := false
		switch {
		case one.usable:
			usable++
			needed = usable <= keep
		case one.meta.Index > newest:
			pending++
			needed = pending <= maxPending
		}
		if needed || one.readers > 0 {
			kept = append(kept, one)
		} else {
			unneeded = append(unneeded, one.meta)
		}
	}
	slices.Reverse(kept)
	s.stored = kept
	return unneeded
}

// SaveSnapshot stores a snapshot of this node's state (§7). The parameter "at" gives the position of the last applied entry and the
// configuration. SaveSnapshot returns them with the size and checksum. The function "write" produces the data, in any number of pieces.
//
// When SaveSnapshot returns, the snapshot is durable, and Persist may compact the log up to it. It does not block
// Persist. A second call waits for the first. If this node already has a snapshot at the same or a higher index, SaveSnapshot returns the
// existing snapshot.
//
// The error is ErrClosed, write's error, or one of the file system. Then the attempt leaves no file, and the log still
// works.
func (l *Log) SaveSnapshot(at protocol.SnapshotMeta, write func(io.Writer) error) (protocol.SnapshotMeta, error) {
	if n := len(at.Configuration); n > protocol.MaxConfigurationBytes {
		return protocol.SnapshotMeta{}, fmt.Errorf("snapshot at %v: the configuration has %d bytes, at most %d can be stored",
			at.Position, n, protocol.MaxConfigurationBytes)
	}
	s := l.snapshots
	s.save.Lock()
	defer s.save.Unlock()
	if s.scarce() {
		s.prune() // the new snapshot may need the space of the older one
	}
	err := s.checkNewer(at.Index)
	var d *snapshotWriter
	if err == nil {
		d, err = newSnapshotWriter(s.dir, savingName, at)
	}
	if err == nil {
		err = s.fill(d, write)
	}
	if errors.Is(err, errOldSnapshot) {
		return s.newestUsable(), nil
	}
	if err != nil {
		return protocol.SnapshotMeta{}, err
	}
	s.prune()
	return d.meta, nil
}

// fill writes and publishes a snapshot, or discards it after an error.
func (s *snapshots) fill(d *snapshotWriter, write func(io.Writer) error) error {
	buffered := bufio.NewWriterSize(savingWriter{s, d, s.leastFree()}, 16<<10)
	err := write(buffered)
	if err == nil {
		err = buffered.Flush()
	}
	if err == nil {
		err = d.finish(s.directory)
	}
	if err == nil {
		err = s.publish(d)
	}
	if err != nil {
		d.discard()
		return err
	}
	if err := d.file.Close(); err != nil {
		s.logger.Warn("could not close a snapshot", "file", d.file.name, "err", err)
	}
	return nil
}

// savingWriter writes the data of SaveSnapshot. It fails after Close.
type savingWriter struct {
	snapshots *snapshots
	draft     *snapshotWriter
	leastFree int64 // it fails when fewer bytes are free
}

func (w savingWriter) Write(p []byte) (int, error) {
	w.snapshots.mu.Lock()
	closed := w.snapshots.closed
	w.snapshots.mu.Unlock()
	if closed {
		return 0, ErrClosed
	}
	free, err := w.snapshots.dir.fs.Free(w.snapshots.dir.root)
	if err != nil {
		return 0, err
	}
	if free < w.leastFree {
		return 0, fmt.Errorf("the disk has only %d bytes left: %w", free, syscall.ENOSPC)
	}
	if w.draft.meta.Size+int64(len(p)) > maxSnapBytes {
		return 0, errors.New("the snapshot is larger than 1 TiB")
	}
	if err := w.draft.append(p); err != nil {
		return 0, err
	}
	return len(p), nil
}

// close makes all later calls fail, waits for the running ones, and removes a partly received snapshot.
func (s *snapshots) close() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.save.Lock()
	defer s.save.Unlock()
	s.receive.Lock()
	defer s.receive.Unlock()
	s.dropIncoming()
	s.names.Lock() // the Close of a reader may be removing files
	defer s.names.Unlock()
}
