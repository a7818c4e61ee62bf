package vfs

import (
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// The operations of a Step.
const (
	OpMkdir    = "mkdir"
	OpCreate   = "create"
	OpWrite    = "write"
	OpTruncate = "truncate"
	OpSync     = "sync"
	OpRename   = "rename"
	OpRemove   = "remove"
	OpSyncDir  = "syncdir"
)

// Step is one change of a Mem.
type Step struct {
	Op     string // one of OpMkdir to OpSyncDir
	Name   string // the path
	To     string // the new path, for OpRename
	Data   []byte // for OpWrite; valid only during the call of Fault
	Offset int64  // for OpWrite; the new length for OpTruncate
}

// Mem is a file system in memory that can simulate faults and crashes. A new Mem has only the directory "/".
type Mem struct {
	// Fault, unless nil, is called before each change that would succeed. Calls are never concurrent. If it returns an error, the
	// change fails. A failed write still writes its first "keep" bytes. If Fault returns io.ErrShortWrite, the write is short but reports
	// no error. Fault may call Crash and methods that read. The only changes that it may make are Put and Drop.
	Fault func(Step) (keep int, err error)
	// ReadFault, unless nil, is called before each ReadAt, possibly concurrently. It may call what Fault may call.
	ReadFault func(name string, offset int64) error

	// Capacity is the size of the disk in bytes; 0: it is never full. It affects only Free. Use Fault to make writes fail.
	Capacity int64

	changing sync.Mutex // held during a change, including its call of Fault
	mu       sync.Mutex // guards the fields below and the files; not held while Fault runs
	dirs     map[string]*memDir
	locked   map[string]bool
}

type memDir struct {
	durable bool // whether the directory's own name is durable
	names   map[string]*memFile
	synced  map[string]*memFile // the names that survive a power loss
	changes []naming            // since the last sync
}

func newMemDir(durable bool) *memDir {
	return &memDir{durable: durable, names: map[string]*memFile{}, synced: map[string]*memFile{}}
}

// naming is one change of a directory: file gets the name in "add", and the name in "remove" is deleted. Either name may be empty.
type naming struct {
	file        *memFile
	add, remove string
}

func (n naming) apply(names map[string]*memFile) {
	if n.add != "" {
		names[n.add] = n.file
	}
	if n.remove != "" {
		delete(names, n.remove)
	}
}

func (d *memDir) change(n naming) {
	n.apply(d.names)
	d.changes = append(d.changes, n)
}

func (d *memDir) sync() { d.synced, d.changes = maps.Clone(d.names), nil }

// NewMem returns an empty file system.
func NewMem() *Mem {
	return &Mem{dirs: map[string]*memDir{"/": newMemDir(true)}, locked: map[string]bool{}}
}

// fault calls Fault. The caller holds the lock m.changing, but not m.mu.
func (m *Mem) fault(s Step) (keep int, err error) {
	if m.Fault == nil {
		return 0, nil
	}
	return m.Fault(s)
}

func (m *Mem) dir(path string) (*memDir, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if d := m.dirs[path]; d != nil {
		return d, nil
	}
	return nil, &fs.PathError{Op: "open", Path: path, Err: fs.ErrNotExist}
}

// file returns a file and its directory. The file is nil if it does not exist.
func (m *Mem) file(path string) (*memDir, *memFile, error) {
	d, err := m.dir(filepath.Dir(path))
	if err != nil {
		return nil, nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return d, d.names[filepath.Base(path)], nil
}

// existing is like file, but returns fs.ErrNotExist if the file does not exist.
func (m *Mem) existing(op, path string) (*memDir, *memFile, error) {
	d, file, err := m.file(path)
	if err == nil && file == nil {
		err = &fs.PathError{Op: op, Path: path, Err: fs.ErrNotExist}
	}
	return d, file, err
}

// Mkdir implements FS.
func (m *Mem) Mkdir(path string) error {
	m.changing.Lock()
	defer m.changing.Unlock()
	if _, err := m.dir(path); err == nil {
		return &fs.PathError{Op: "mkdir", Path: path, Err: fs.ErrExist}
	}
	if _, err := m.dir(filepath.Dir(path)); err != nil {
		return err
	}
	if _, err := m.fault(Step{Op: OpMkdir, Name: path}); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.dirs[path] = newMemDir(false)
	return nil
}

// ReadDir implements FS. Directories are not listed.
func (m *Mem) ReadDir(path string) ([]string, error) {
	d, err := m.dir(path)
	if err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Sorted(maps.Keys(d.names)), nil
}

// Create implements FS.
func (m *Mem) Create(path string) (File, error) {
	m.changing.Lock()
	defer m.changing.Unlock()
	d, file, err := m.file(path)
	if err != nil {
		return nil, err
	}
	if file != nil {
		return nil, &fs.PathError{Op: "create", Path: path, Err: fs.ErrExist}
	}
	if _, err := m.fault(Step{Op: OpCreate, Name: path}); err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	file = &memFile{}
	d.change(naming{file: file, add: filepath.Base(path)})
	return &memHandle{m, file, path}, nil
}

// Open implements FS.
func (m *Mem) Open(path string) (File, error) {
	_, file, err := m.existing("open", path)
	if err != nil {
		return nil, err
	}
	return &memHandle{m, file, path}, nil
}

// Rename implements FS. Both names must be in the same directory.
func (m *Mem) Rename(from, to string) error {
	m.changing.Lock()
	defer m.changing.Unlock()
	d, file, err := m.existing("rename", from)
	if err != nil {
		return err
	}
	if filepath.Dir(from) != filepath.Dir(to) {
		return fmt.Errorf("rename %s to %s: a Mem cannot move a file to another directory", from, to)
	}
	if _, err := m.fault(Step{Op: OpRename, Name: from, To: to}); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	d.change(naming{file: file, add: filepath.Base(to), remove: filepath.Base(from)})
	return nil
}

// Remove implements FS.
func (m *Mem) Remove(path string) error {
	m.changing.Lock()
	defer m.changing.Unlock()
	d, _, err := m.existing("remove", path)
	if err != nil {
		return err
	}
	if _, err := m.fault(Step{Op: OpRemove, Name: path}); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	d.change(naming{remove: filepath.Base(path)})
	return nil
}

// SyncDir implements FS. If it fails, the next successful call makes the names durable.
func (m *Mem) SyncDir(path string) error {
	m.changing.Lock()
	defer m.changing.Unlock()
	d, err := m.dir(path)
	if err != nil {
		return err
	}
	if _, err := m.fault(Step{Op: OpSyncDir, Name: path}); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	d.sync()
	for name, sub := range m.dirs {
		if name != path && filepath.Dir(name) == path {
			sub.durable = true
		}
	}
	return nil
}

// Free implements FS. It counts the files that have a name.
func (m *Mem) Free(string) (int64, error) {
	if m.Capacity == 0 {
		return math.MaxInt64, nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	free := m.Capacity
	for _, d := range m.dirs {
		for _, file := range d.names {
			free -= int64(len(file.data.bytes))
		}
	}
	return max(0, free), nil
}

// Lock implements FS.
func (m *Mem) Lock(path string) (io.Closer, error) {
	if _, _, err := m.existing("lock", path); err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.locked[path] {
		return nil, ErrLocked
	}
	m.locked[path] = true
	return memLock{m, path}, nil
}

type memLock struct {
	mem  *Mem
	path string
}

func (l memLock) Close() error {
	l.mem.mu.Lock()
	defer l.mem.mu.Unlock()
	delete(l.mem.locked, l.path)
	return nil
}

// Put overwrites or creates a file directly, for example to simulate damage. The directory must exist. The new content and all names in the
// directory become durable. Put does not call Fault.
func (m *Mem) Put(path string, data []byte) {
	m.mu.Lock()
	defer m.mu.Unlock()
	d, name := m.dirs[filepath.Dir(path)], filepath.Base(path)
	file := d.names[name]
	if file == nil {
		file = &memFile{}
		d.names[name] = file
	}
	stored := content{bytes: slices.Clone(data)}
	*file = memFile{data: stored.share(), synced: stored.share()}
	d.sync()
}

// Drop removes a file durably, without calling Fault. It does nothing if there is no such file.
func (m *Mem) Drop(path string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if d := m.dirs[filepath.Dir(path)]; d != nil {
		delete(d.names, filepath.Base(path))
		d.sync()
	}
}

// Contents returns the content of every file in dir and its subdirectories, by path.
func (m *Mem) Contents(dir string) map[string]string {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := map[string]string{}
	for path, d := range m.dirs {
		if path != dir && !strings.HasPrefix(path, strings.TrimSuffix(dir, "/")+"/") {
			continue
		}
		for name, file := range d.names {
			all[filepath.Join(path, name)] = string(file.data.bytes)
		}
	}
	return all
}
