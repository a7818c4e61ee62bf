package vfs

import (
	"errors"
	"io"
)

// ErrLocked means that another process holds the lock. The error's text contains its process id if it is known.
var ErrLocked = errors.New("data directory is in use")

// FS is a file system. Names are paths. Errors match fs.ErrExist and fs.ErrNotExist. The methods may be called concurrently.
type FS interface {
	// Mkdir creates one directory. It returns fs.ErrExist if the name exists.
	Mkdir(dir string) error
	// ReadDir returns the names in a directory, sorted.
	ReadDir(dir string) ([]string, error)
	// Create creates an empty file. It returns fs.ErrExist if the name exists.
	Create(name string) (File, error)
	// Open opens a file for reading and writing. It returns fs.ErrNotExist if there is none.
	Open(name string) (File, error)
	// Rename renames a file atomically and replaces an existing one. SyncDir makes the change durable.
	Rename(from, to string) error
	// Remove removes a file's name; open files stay readable. SyncDir makes the change durable. It returns fs.ErrNotExist if
	// there is no such file.
	Remove(name string) error
	// SyncDir makes the names in a directory durable.
	SyncDir(dir string) error
	// Free returns how many bytes can still be written to the disk that holds a directory.
	Free(dir string) (int64, error)
	// Lock locks an existing file until the result is closed. It returns ErrLocked at once if another process has
	// the lock.
	Lock(name string) (io.Closer, error)
}

// File is an open file.
type File interface {
	io.ReaderAt
	// WriteAt writes all of p or returns an error. It does not keep p.
	io.WriterAt
	io.Closer
	// Size returns the file's length in bytes.
	Size() (int64, error)
	// Truncate changes the file's length. Sync makes the change durable.
	Truncate(size int64) error
	// Sync makes the file's content and length durable. The name needs SyncDir. After an error, everything written since the
	// last successful Sync may be lost, even if a later Sync succeeds.
	Sync() error
}
