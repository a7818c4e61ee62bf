package storage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"whitewater/pkg/raft/protocol"
)

// load lists the snapshot files, verifies the newest usable one, and adds it to the recovered state. It changes nothing
// on disk. It returns the files that Open should remove: incomplete snapshots, those that were received but not
// installed, and those ahead of the durable log.
func (s *snapshots) load(r *recovery) (unused []string, err error) {
	names, err := s.dir.fs.ReadDir(s.dir.path(snapDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, s.choose(r) // only for Inspect; Open creates the directory
	}
	if err != nil {
		return nil, err
	}
	log := &r.log.terms
	for _, name := range names {
		file := snapDir + "/" + name
		if file == savingName || file == receivingName {
			unused = append(unused, file)
			continue
		}
		if !isSnapshotName(name) {
			s.logger.Warn("ignored unknown file", "file", s.dir.path(file))
			continue
		}
		meta, err := s.check(file)
		if err != nil {
			return nil, err
		}
		// A snapshot below the compacted index cannot be compared with the log. It counts as an older usable snapshot.
		usable := log.holds(meta.Position)
		if !usable && meta.Index >= log.compacted.Index {
			unused = append(unused, file)
			continue
		}
		s.insertLocked(&storedSnapshot{meta: meta, usable: true})
	}
	return unused, s.choose(r)
}

// check opens a snapshot file and verifies that the file's name matches its header.
func (s *snapshots) check(file string) (protocol.SnapshotMeta, error) {
	content, err := s.open(file)
	if err != nil {
		return protocol.SnapshotMeta{}, err
	}
	if snapshotName(content.meta) != file {
		err = s.dir.corrupt(file, 0, fmt.Errorf("the file contains the snapshot at %v with checksum %08x", content.meta.Position, content.meta.Checksum))
	}
	return content.meta, errors.Join(err, content.Close())
}

// choose adds the newest snapshot to the state. It returns a CorruptError if no snapshot covers the compacted entries.
func (s *snapshots) choose(r *recovery) error {
	newest := s.newestUsableLocked()
	if newest.Index < r.base.compacted.Index {
		name := snapshotName(r.base.snapshot)
		return s.dir.corrupt(name, 0, fmt.Errorf("the snapshot is missing, but the log begins after %v", r.base.compacted))
	}
	if newest.IsZero() {
		return nil
	}
	r.state.Snapshot = newest
	return s.verify(newest, r.versions)
}

// verify reads and verifies a whole snapshot, and checks the version of its data.
func (s *snapshots) verify(meta protocol.SnapshotMeta, versions Versions) error {
	content, err := s.open(snapshotName(meta))
	if err != nil {
		return err
	}
	bad, err := content.verify()
	if errors.Is(err, errDamaged) {
		err = s.dir.corrupt(content.name, bad, err)
	}
	if err == nil {
		if err = versions.CheckSnapshot(io.NewSectionReader(content, dataAt(meta), meta.Size)); err != nil {
			err = fmt.Errorf("%s: %w", s.dir.path(content.name), err)
		}
	}
	return errors.Join(err, content.Close())
}

// removeUnused removes files that load returned. First it syncs the snapshot directory, because the previous process
// may have ended between a rename and its sync.
func (s *snapshots) removeUnused(files []string) error {
	if err := s.dir.syncDir(snapDir); err != nil {
		return err
	}
	for _, file := range files {
		s.logger.Info("remove an unused snapshot", "file", s.dir.path(file))
	}
	return s.dir.remove(files...)
}
