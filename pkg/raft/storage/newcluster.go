package storage

import (
	"errors"
	"fmt"
	"io"

	"whitewater/pkg/raft/protocol"
)

// FirstState is the snapshot with which a new cluster begins.
type FirstState struct {
	At    protocol.Position
	Write func(io.Writer) error // writes the state machine's data
}

// Restore is like Create, with the unchanged state of a backup. The new cluster then uses the indexes after the backup a second time.
func Restore(options Options, backup *BackupFile) error {
	return Create(options, FirstState{At: backup.Meta().Position, Write: func(w io.Writer) error {
		_, err := io.Copy(w, backup.Data())
		return err
	}})
}

// Create creates the data directory options.Dir for the only member of a new cluster. The directory must not exist, or be empty. An error
// or a crash can leave a valid data directory without the state. So use a temporary name, and move the files after Create has succeeded.
func Create(options Options, first FirstState) (err error) {
	options.Bootstrap = []protocol.NodeID{options.NodeID}
	log, found, err := Open(options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	install, err := log.saveFirst(first, found)
	if err != nil {
		return err
	}
	return log.Persist(install)
}

// saveFirst stores the first snapshot of a cluster of one, and returns the batch that installs it. Without that batch, the next Open
// removes the snapshot.
func (l *Log) saveFirst(first FirstState, found Recovered) (protocol.Persist, error) {
	at := protocol.SnapshotMeta{Position: first.At, Configuration: string(alone(l.options.NodeID, found.DirectoryID).Encode())}
	meta, err := l.SaveSnapshot(at, first.Write)
	if err != nil {
		return protocol.Persist{}, fmt.Errorf("store the snapshot in %s: %w", l.options.Dir, err)
	}
	return protocol.Persist{Number: 1, HardState: protocol.HardState{Term: at.Term}, Install: meta}, nil
}

// BeginCluster makes this node the only member of a new cluster whose id is the argument "cluster". It keeps the whole log, and appends the
// new configuration in a new term; it returns that entry. The old cluster's nodes are rejected from then on. "found" is what Open returned.
// Close the log afterwards: a node must read the directory anew. After a crash, call BeginCluster again.
func (l *Log) BeginCluster(cluster string, found Recovered) (protocol.Entry, error) {
	last, term := found.State.Last(), found.State.Term+1
	members := alone(l.options.NodeID, found.DirectoryID)
	e := protocol.Entry{Index: last.Index + 1, Term: term, Kind: protocol.EntryConfiguration, Data: members.Encode()}
	return e, l.enterCluster(cluster, protocol.Persist{Number: 1, HardState: protocol.HardState{Term: term}, Entries: []protocol.Entry{e}})
}

// BeginClusterWith is like BeginCluster, but a snapshot replaces the log. So the new cluster can skip the indexes that the old one may
// have used. The snapshot's term and index must be above those in "found". BeginClusterWith returns the new configuration.
func (l *Log) BeginClusterWith(cluster string, found Recovered, first FirstState) (protocol.Configuration, error) {
	if last := found.State.Last(); first.At.Index <= last.Index || first.At.Term <= found.State.Term {
		return protocol.Configuration{}, fmt.Errorf("a new cluster cannot begin at %v: this node is in term %d, and its log ends at %v", first.At, found.State.Term, last)
	}
	install, err := l.saveFirst(first, found)
	if err != nil {
		return protocol.Configuration{}, err
	}
	return alone(l.options.NodeID, found.DirectoryID), l.enterCluster(cluster, install)
}

// enterCluster stores the id of a new cluster, and then the batch with its configuration. In the other order, a crash could leave a node
// that elects itself under the old id.
func (l *Log) enterCluster(cluster string, batch protocol.Persist) error {
	m, err := readMeta(l.dir)
	if err != nil {
		return err
	}
	m.Cluster = cluster
	if err := writeMeta(l.dir, m); err != nil {
		return err
	}
	return l.Persist(batch)
}

// alone returns the configuration of a cluster of one.
func alone(id protocol.NodeID, directory string) protocol.Configuration {
	return protocol.Configuration{Members: []protocol.Member{{ID: id, Suffrage: protocol.Voter, Directory: directory}}}
}
