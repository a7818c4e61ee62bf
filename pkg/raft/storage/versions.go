package storage

import "io"

// Versions knows the formats of a state machine, whose commands and snapshots the storage holds without reading them. Each method
// returns an error that wraps ErrVersion if the data has a version that the program does not know, and nil otherwise.
type Versions interface {
	CheckCommand(data []byte) error
	CheckSnapshot(data io.Reader) error
}

// anyVersions accepts all data.
type anyVersions struct{}

func (anyVersions) CheckCommand([]byte) error     { return nil }
func (anyVersions) CheckSnapshot(io.Reader) error { return nil }
