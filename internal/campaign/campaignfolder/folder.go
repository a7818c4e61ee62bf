package campaignfolder

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
)

// The files that show a hunt. Others write them.
const (
	PageFile    = "index.html"
	JUnitFile   = "junit.xml"
	SummaryFile = "summary.json"
)

const (
	manifestFile = "hunt.json"
	lockFile     = "hunt.lock"
	runsFile     = "runs.jsonl"
	failuresDir  = "failures"
	failureFile  = "failure.json"
	unfinished   = ".new" // ends the name of a file until it is complete
)

// MaxShards is the most shards that a hunt can have.
const MaxShards = 100_000

// maxRecordBytes limits a manifest, a run and a failure.
const maxRecordBytes = 16 << 20

// ErrNoHunt says that a folder does not exist or has no manifest.
var ErrNoHunt = errors.New("not the folder of a hunt")

// Folder is the folder of a hunt, of one of its shards, or of merged shards. It is safe for concurrent use.
type Folder struct {
	Dir      string
	Manifest Manifest

	writing sync.Mutex
}

// Create makes the folder of a new hunt. If dir exists, it must be empty.
func Create(dir string, m Manifest) (*Folder, error) {
	m.Format = Format
	if err := m.validate(); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	if err := requireEmpty(dir); err != nil { // before the lock leaves its file there
		return nil, err
	}
	f := &Folder{Dir: dir, Manifest: m}
	unlock, err := f.Lock()
	if err != nil {
		return nil, err
	}
	defer unlock()
	if err := requireEmpty(dir); err != nil {
		return nil, err
	}
	if err := f.saveManifest(); err != nil {
		return nil, err
	}
	return f, nil
}

// SetKnown replaces Manifest.Known, as [Folder.SetAccepted] does with its entries. The caller must have the lock.
func (f *Folder) SetKnown(known []string) error {
	if !slices.Equal(known, f.Manifest.Known) {
		if err := f.reopen(); err != nil {
			return err
		}
	}
	return f.Update(func(m *Manifest) { m.Known = known })
}

// Update changes the manifest and saves it. The caller must have the lock, and no other goroutine may read the manifest meanwhile.
func (f *Folder) Update(change func(*Manifest)) error {
	change(&f.Manifest)
	return f.saveManifest()
}

// SetFaults replaces Manifest.Faults and Manifest.Unavailable. The caller must have the lock.
func (f *Folder) SetFaults(kinds []string, unavailable map[string]string) error {
	f.Manifest.Faults, f.Manifest.Unavailable = kinds, unavailable
	return f.saveManifest()
}

// requireEmpty accepts only what a Create leaves that is killed.
func requireEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if e.Name() != lockFile && e.Name() != manifestFile+unfinished {
			return fmt.Errorf("%s is not empty, it has %s: choose a new folder for the results", dir, e.Name())
		}
	}
	return err
}

// Open reads the manifest of a hunt. Without one, the error is ErrNoHunt.
func Open(dir string) (*Folder, error) {
	f := &Folder{Dir: dir}
	err := readJSON(f.path(manifestFile), &f.Manifest)
	switch {
	case errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR):
		return nil, fmt.Errorf("%s: %w", dir, ErrNoHunt)
	case f.Manifest.Format > Format: // also if other keys have changed their type
		return nil, fmt.Errorf("%s has format %d, and this harness reads up to format %d: use a newer harness", dir, f.Manifest.Format, Format)
	case err != nil:
		return nil, err
	}
	if err := f.Manifest.validate(); err != nil {
		return nil, fmt.Errorf("%s: %w", f.path(manifestFile), err)
	}
	return f, nil
}

func (m Manifest) validate() error {
	switch {
	case m.Format < 1:
		return errors.New("no format: the file is not the manifest of a hunt")
	case m.Shards > MaxShards:
		return fmt.Errorf("%d shards: a hunt can have at most %d", m.Shards, MaxShards)
	case m.Shard < 0 || m.Shard > m.Shards:
		return fmt.Errorf("there is no shard %d of %d", m.Shard, m.Shards)
	}
	return nil
}

// Lock reserves the folder for one writer, until unlock is called or the process ends. It fails at once if another has the lock.
func (f *Folder) Lock() (unlock func(), err error) {
	file, err := os.OpenFile(f.path(lockFile), os.O_RDWR|os.O_CREATE, 0o644) // NFS locks only files that are open for writing
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		file.Close()
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, fmt.Errorf("another hunt, checklist or merge writes to %s: wait until it ends, or choose another folder", f.Dir)
		}
		return nil, fmt.Errorf("lock %s: %w: choose a folder on a file system that has flock", file.Name(), err)
	}
	return sync.OnceFunc(func() {
		_ = syscall.Flock(int(file.Fd()), syscall.LOCK_UN) // a child between fork and exec would keep the lock beyond Close
		file.Close()
	}), nil
}

// WorkDir returns the folder for the runs that are under way. It does not create it.
func (f *Folder) WorkDir() string { return f.path("work") }

// UnknownDir returns the folder of the last run that was unknown because of a check. It does not create it.
func (f *Folder) UnknownDir(check string) string { return filepath.Join(f.path("unknown"), check) }

func (f *Folder) path(name string) string { return filepath.Join(f.Dir, name) }

func (f *Folder) saveManifest() error { return writeJSON(f.path(manifestFile), f.Manifest) }

func readJSON(path string, into any) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, maxRecordBytes+1))
	if err != nil {
		return err
	}
	if len(text) > maxRecordBytes {
		return fmt.Errorf("%s is larger than %d MiB, so no hunt has written it", path, maxRecordBytes>>20)
	}
	if err := decode(text, into); err != nil {
		return fmt.Errorf("%s is damaged: %w: restore it from a copy", path, err)
	}
	return nil
}

func decode(text []byte, into any) error {
	return json.Unmarshal(bytes.TrimPrefix(text, []byte("\uFEFF")), into)
}

func writeJSON(path string, value any) error {
	return replace(path, func(w io.Writer) error {
		encoder := json.NewEncoder(w)
		encoder.SetIndent("", "  ")
		encoder.SetEscapeHTML(false)
		return encoder.Encode(value)
	})
}

// replace writes a file so that a reader finds the old or the new content, also after a crash.
func replace(path string, write func(io.Writer) error) error {
	file, err := os.Create(path + unfinished)
	if err != nil {
		return err
	}
	if err := errors.Join(write(file), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(file.Name()))
	}
	return os.Rename(file.Name(), path)
}
