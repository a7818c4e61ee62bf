package kv

import (
	"context"
	"errors"
	"fmt"
	"io"

	"whitewater/pkg/raft/storage"
)

// Versions is the value for storage.Options.Versions. With it, a data directory that holds commands or a state of a newer
// version is refused before anything in it changes.
type Versions struct{}

// CheckCommand returns storage.ErrVersion if this program does not know the version of an encoded command.
func (Versions) CheckCommand(data []byte) error {
	if len(data) > 0 && data[0] != commandVersion {
		return fmt.Errorf("%w %d of a command: this program reads version %d; run the version that wrote it",
			storage.ErrVersion, data[0], commandVersion)
	}
	return nil
}

// CheckSnapshot returns storage.ErrVersion if this program does not know the version of a snapshot. It reads only the beginning.
// Machine.Restore reports everything else that is wrong.
func (Versions) CheckSnapshot(data io.Reader) error {
	if err := newSnapshotReader(context.Background(), data).err; errors.Is(err, storage.ErrVersion) {
		return errors.Unwrap(err) // without the words "bad snapshot"
	}
	return nil
}
