package storage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"strings"
	"time"
)

const (
	logDir      = "log"
	snapDir     = "snap"
	lockName    = "lock"
	metaName    = "meta"
	tmpExt      = ".tmp"
	metaTmpName = metaName + tmpExt
	markName    = "mark"
	segmentExt  = ".log"
)

// dataDir does file operations in the data directory. Names are relative to it.
type dataDir struct {
	fs      FS
	root    string
	metrics *Metrics // may be nil
}

// handle is an open file of a dataDir.
type handle struct {
	File
	name string // relative to the data directory
}

func (v *dataDir) path(name string) string { return filepath.Join(v.root, filepath.FromSlash(name)) }

// makeDir creates dir and its missing parents, and makes their names durable.
func (v *dataDir) makeDir(dir string) error {
	err := v.fs.Mkdir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := v.makeDir(filepath.Dir(dir)); err != nil {
			return err
		}
		err = v.fs.Mkdir(dir)
	}
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return v.fs.SyncDir(filepath.Dir(dir))
}

// syncAbove makes the name of the data directory durable. It also tries this for the directories above.
func (v *dataDir) syncAbove() error {
	above := filepath.Dir(v.root)
	err := v.fs.SyncDir(above)
	for above != filepath.Dir(above) && err == nil {
		above = filepath.Dir(above)
		_ = v.fs.SyncDir(above) // best effort: most of these directories are not new, and some may be unreadable
	}
	return err
}

func (v *dataDir) create(name string) (*handle, error) {
	f, err := v.fs.Create(v.path(name))
	if err != nil {
		return nil, err
	}
	return &handle{File: f, name: name}, nil
}

func (v *dataDir) open(name string) (*handle, error) {
	f, err := v.fs.Open(v.path(name))
	if err != nil {
		return nil, err
	}
	return &handle{File: f, name: name}, nil
}

// size returns a file's length in bytes.
func (v *dataDir) size(name string) (size int64, err error) {
	h, err := v.open(name)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	return h.Size()
}

// openOrCreate opens a file, or creates it if it is missing.
func (v *dataDir) openOrCreate(name string) (*handle, error) {
	h, err := v.open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return v.create(name)
	}
	return h, err
}

// writeFile creates or replaces a file with the content b, and makes the content durable.
func (v *dataDir) writeFile(name string, b []byte) (err error) {
	h, err := v.openOrCreate(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	if err := h.Truncate(0); err != nil {
		return err
	}
	if err := v.write(h, b, 0); err != nil {
		return err
	}
	return v.sync(h, int64(len(b)))
}

// write writes all of p at offset, or returns an error.
func (v *dataDir) write(h *handle, p []byte, offset int64) error {
	n, err := h.WriteAt(p, offset)
	if err == nil && n < len(p) {
		err = io.ErrShortWrite
	}
	v.metrics.wrote(h.label(), n)
	if err != nil {
		return fmt.Errorf("write %d bytes to %s at offset %d: %w", len(p), v.path(h.name), offset, err)
	}
	return nil
}

// sync makes h durable. length is the file's length.
func (v *dataDir) sync(h *handle, length int64) error {
	start := time.Now()
	err := h.Sync()
	v.metrics.synced(h.label(), time.Since(start))
	if err != nil {
		return fmt.Errorf("sync %s through offset %d: %w", v.path(h.name), length, err)
	}
	return nil
}

// syncDir makes the names in a directory durable.
func (v *dataDir) syncDir(name string) error {
	if err := v.fs.SyncDir(v.path(name)); err != nil {
		return fmt.Errorf("sync directory %s: %w", v.path(name), err)
	}
	return nil
}

func (v *dataDir) rename(from, to string) error {
	return v.fs.Rename(v.path(from), v.path(to))
}

// remove removes files of one directory and makes that durable. A power loss during the call can restore any of them, so
// recovery must work with and without them.
func (v *dataDir) remove(names ...string) error {
	var errs []error
	gone := false
	for _, name := range names {
		err := v.fs.Remove(v.path(name))
		gone = gone || err == nil
		errs = append(errs, err)
	}
	if gone {
		errs = append(errs, v.syncDir(path.Dir(names[0])))
	}
	return errors.Join(errs...)
}

// corrupt returns a CorruptError for a file.
func (v *dataDir) corrupt(name string, offset int64, err error) error {
	return &CorruptError{File: v.path(name), Offset: offset, Err: err}
}

// label returns the file's label in metrics.
func (h *handle) label() string {
	switch path.Dir(h.name) {
	case logDir:
		return "log"
	case snapDir:
		return "snapshot"
	}
	return strings.TrimSuffix(h.name, tmpExt)
}

// readAll reads a whole file. It returns errDamaged if the file is longer than limit.
func readAll(h *handle, limit int64) ([]byte, error) {
	size, err := h.Size()
	if err != nil {
		return nil, err
	}
	if size > limit {
		return nil, fmt.Errorf("%w: the file has %d bytes, at most %d are expected", errDamaged, size, limit)
	}
	buf := make([]byte, size)
	if _, err := h.ReadAt(buf, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return buf, nil
}
