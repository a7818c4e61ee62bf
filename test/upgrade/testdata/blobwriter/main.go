package main

import (
	"errors"
	"io"
	"log"
	"os"
	"path/filepath"

	"whitewater/pkg/raft/blob"
	"whitewater/pkg/raft/protocol"
)

type folder string

func (f folder) Save(state, snapshot []byte) {
	check(errors.Join(
		os.WriteFile(filepath.Join(string(f), "state"), state, 0o644),
		os.WriteFile(filepath.Join(string(f), "snapshot"), snapshot, 0o644)))
}

func (folder) ReadRaftState() []byte { return nil }
func (folder) ReadSnapshot() []byte  { return nil }

func main() {
	disk, _, err := blob.Open(folder(os.Args[1]))
	check(err)
	check(disk.Persist(protocol.Persist{Number: 1, HardState: protocol.HardState{Term: 300, VotedFor: "n2"}, Entries: []protocol.Entry{
		{Index: 1, Term: 1, Data: []byte("covered")},
		{Index: 2, Term: 2, Kind: protocol.EntryNoop},
		{Index: 3, Term: 2, Kind: protocol.EntryConfiguration, Data: protocol.Bootstrap([]protocol.NodeID{"n1", "n2"}).Encode()},
		{Index: 4, Term: 300, Data: []byte("x=1")},
	}}))
	at := protocol.SnapshotMeta{Position: protocol.Position{Term: 1, Index: 1}, Configuration: string(protocol.Bootstrap([]protocol.NodeID{"n1"}).Encode())}
	_, err = disk.SaveSnapshot(at, func(w io.Writer) error {
		_, err := io.WriteString(w, "the service's state")
		return err
	})
	check(err)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
