package storage

import (
	"errors"
	"fmt"
	"io"

	"whitewater/pkg/raft/protocol"
)

// Restore creates the data directory options.Dir for the only member of a new cluster, which begins with a backup. The
// directory must not exist, or be empty. An error or a crash can leave a valid data directory without the backup's data. So use a temporary
// name, and rename the directory after Restore has succeeded.
func Restore(options Options, backup *BackupFile) (err error) {
	options.Bootstrap = []protocol.NodeID{options.NodeID}
	log, found, err := Open(options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	at := protocol.SnapshotMeta{Position: backup.Meta().Position, Configuration: string(alone(options.NodeID, found.DirectoryID).Encode())}
	meta, err := log.SaveSnapshot(at, func(w io.Writer) error {
		_, err := io.Copy(w, backup.Data())
		return err
	})
	if err != nil {
		return fmt.Errorf("store the snapshot in %s: %w", options.Dir, err)
	}
	return log.Persist(protocol.Persist{Number: 1, HardState: protocol.HardState{Term: at.Term}, Install: meta})
}

// BeginCluster makes this node the only member of a new cluster whose id is the argument "cluster". It keeps the whole log, and appends the
// new configuration in a new term; it returns that entry. The old cluster's nodes are rejected from then on. "found" is what Open returned.
// Close the log afterwards: a node must read the directory anew.
//
// The new id is durable before the new configuration. In the other order, a crash could leave a node that elects itself under the old
// id. After a crash, call BeginCluster again.
func (l *Log) BeginCluster(cluster string, found Recovered) (protocol.Entry, error) {
	last, term := found.State.Last(), found.State.Term+1
	members := alone(l.options.NodeID, found.DirectoryID)
	e := protocol.Entry{Index: last.Index + 1, Term: term, Kind: protocol.EntryConfiguration, Data: members.Encode()}
	m, err := readMeta(l.dir)
	if err != nil {
		return e, err
	}
	m.Cluster = cluster
	if err := writeMeta(l.dir, m); err != nil {
		return e, err
	}
	return e, l.Persist(protocol.Persist{Number: 1, HardState: protocol.HardState{Term: term}, Entries: []protocol.Entry{e}})
}

// alone returns the configuration of a cluster of one.
func alone(id protocol.NodeID, directory string) protocol.Configuration {
	return protocol.Configuration{Members: []protocol.Member{{ID: id, Suffrage: protocol.Voter, Directory: directory}}}
}
