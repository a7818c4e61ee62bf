package lab

import (
	"bytes"
	"encoding/gob"
	"fmt"
)

// This file has the suite's types and codec. To use another test suite, replace them with that suite's definitions.

// Caller calls the methods of one server. Call reports whether it has filled reply. It may take seconds to fail.
type Caller interface {
	Call(method string, args, reply any) bool
}

// Persister is a server's disk. It keeps the state and the snapshot of the last Save, also over a crash.
type Persister interface {
	Save(state, snapshot []byte)
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

// ApplyMsg is a committed command, or a snapshot that replaces the service's state.
type ApplyMsg struct {
	CommandValid bool
	Command      any
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

// register registers types that are sent as interface values.
func register(values ...any) {
	for _, value := range values {
		gob.Register(value)
	}
}

// encode panics if the suite uses a type that gob does not know.
func encode(value any) []byte {
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(value); err != nil {
		panic(fmt.Errorf("encode %T: %w", value, err))
	}
	return data.Bytes()
}

func decode(data []byte, value any) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(fmt.Errorf("decode %T: %w", value, err))
	}
}
