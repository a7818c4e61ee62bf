package storage

import (
	"errors"
	"fmt"

	"whitewater/pkg/raft/protocol"
)

// ReceiveSnapshot stores a chunk of the snapshot that a leader sends (Figure 13). meta describes the whole snapshot, and offset is where
// data begins in it. ReceiveSnapshot returns the offset of the next chunk that it needs.
//
// complete is true once the whole snapshot is durable and its checksum matches. Then Persist may install it. If the
// checksum does not match, the next offset is 0.
//
// A chunk at offset 0 of another snapshot replaces the data received so far. A chunk is ignored if it leaves a gap, does not fit the
// snapshot's size, or belongs to a snapshot that is not newer than this node's.
//
// The error is ErrClosed, or one of the file system. After an error the snapshot must be sent again from 0, and the log
// still works. ReceiveSnapshot does not block Persist.
func (l *Log) ReceiveSnapshot(meta protocol.SnapshotMeta, offset int64, data []byte) (next int64, complete bool, err error) {
	s := l.snapshots
	s.receive.Lock()
	defer s.receive.Unlock()
	err = s.checkNewer(meta.Index)
	switch {
	case errors.Is(err, ErrClosed):
		return 0, false, err
	case s.has(meta):
		return meta.Size, true, nil
	case errors.Is(err, errOldSnapshot):
		return 0, false, nil
	}
	if meta.IsZero() || meta.Size < 0 || meta.Size > maxSnapBytes || len(meta.Configuration) > protocol.MaxConfigurationBytes ||
		offset < 0 || offset > meta.Size-int64(len(data)) {
		s.logger.Warn("ignored a snapshot chunk that does not fit the snapshot's size",
			"index", meta.Index, "term", meta.Term, "bytes", meta.Size, "configuration_bytes", len(meta.Configuration),
			"offset", offset, "chunk_bytes", len(data))
		return s.held(meta), false, nil
	}
	if held := s.held(meta); offset > held || offset+int64(len(data)) < held {
		return held, false, nil
	}
	if err := s.begin(meta); err != nil {
		return 0, false, err
	}
	complete, err = s.take(data[s.incoming.meta.Size-offset:])
	if complete {
		s.prune()
		return meta.Size, true, nil
	}
	return s.held(meta), false, err
}

// held returns the number of received bytes of a snapshot. The caller holds the lock s.receive.
func (s *snapshots) held(meta protocol.SnapshotMeta) int64 {
	if s.incoming == nil || s.wanted != meta {
		return 0
	}
	return s.incoming.meta.Size
}

// begin prepares for receiving the snapshot that meta describes.
func (s *snapshots) begin(meta protocol.SnapshotMeta) (err error) {
	if s.incoming != nil && s.wanted == meta {
		return nil
	}
	s.dropIncoming()
	s.incoming, err = newSnapshotWriter(s.dir, receivingName, meta)
	s.wanted = meta
	return err
}

// take adds data to the incoming snapshot, and publishes it when it is complete. After an error, or a wrong checksum,
// the snapshot is dropped.
func (s *snapshots) take(data []byte) (complete bool, err error) {
	d := s.incoming
	if err = d.append(data); err == nil && d.meta.Size < s.wanted.Size {
		return false, nil
	}
	if err == nil && d.meta != s.wanted {
		s.logger.Warn("received a snapshot with a wrong checksum", "index", d.meta.Index, "term", d.meta.Term, "bytes", d.meta.Size)
		s.dropIncoming()
		return false, nil
	}
	if err == nil {
		err = d.finish(s.directory)
	}
	if err == nil {
		err = s.publish(d)
	}
	if err != nil {
		s.dropIncoming()
		if errors.Is(err, errOldSnapshot) {
			err = nil
		}
		return false, err
	}
	s.incoming = nil
	if err := d.file.Close(); err != nil {
		s.logger.Warn("could not close a snapshot", "file", d.file.name, "err", err)
	}
	return true, nil
}

// dropIncoming removes a partly received snapshot. The caller holds the lock s.receive.
func (s *snapshots) dropIncoming() {
	if s.incoming != nil {
		s.incoming.discard()
		s.incoming = nil
	}
}

// checkInstall returns an error unless the snapshot was received completely. "ignore" is true if the snapshot is not newer than the
// newest usable one.
func (s *snapshots) checkInstall(meta protocol.SnapshotMeta) (ignore bool, err error) {
	switch err := s.checkNewer(meta.Index); {
	case errors.Is(err, errOldSnapshot):
		return true, nil
	case err != nil:
		return false, err
	case !s.has(meta):
		return false, fmt.Errorf("%w: cannot install the snapshot at %v, because it was not received", ErrBatch, meta.Position)
	}
	return false, nil
}
