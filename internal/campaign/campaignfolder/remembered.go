package campaignfolder

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
)

const memoryFile = "since.json"

// ReadMemory reads that of a system from a folder, or from the file itself. The error says why it is of no use.
func ReadMemory(path, system string) (*memory.Memory, error) {
	if info, err := os.Stat(path); err != nil || info.IsDir() {
		path = filepath.Join(path, memoryFile)
	}
	m := &memory.Memory{}
	err := readJSON(path, m)
	switch {
	case m.Format > memory.Format: // also if other keys have changed their type
		return nil, fmt.Errorf("%s is from a newer harness", path)
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("there is no %s", path)
	case err != nil:
		return nil, err
	case m.Format < 1 || m.Faults == nil:
		return nil, fmt.Errorf("%s is not the %s of a checklist", path, memoryFile)
	case m.System != system:
		return nil, fmt.Errorf("%s is of the system %q, and this is %q", path, m.System, system)
	}
	return m, nil
}

// Memory returns that of the folder's list; nil if it has none that can be read. The next list then only has more to do.
func (f *Folder) Memory() *memory.Memory {
	m, _ := ReadMemory(f.Dir, f.Manifest.System)
	return m
}

// SaveMemory writes or replaces it, atomically.
func (f *Folder) SaveMemory(m *memory.Memory) error {
	return replace(f.path(memoryFile), func(w io.Writer) error { return json.NewEncoder(w).Encode(m) })
}

// noteUnblamed sets [memory.Memory.HasUnblamed].
func (f *Folder) noteUnblamed(s Summary) error {
	m := f.Memory()
	if m == nil || s.Checklist == nil {
		return nil
	}
	m.HasUnblamed = slices.ContainsFunc(slices.Concat(s.Failures, s.InDoubt), func(g Group) bool {
		return !slices.ContainsFunc(s.Checklist.Entries, func(e listed.Result) bool { return e.Cause == g.Cause && m.CanTryAgain(e.Fault) })
	})
	return f.SaveMemory(m)
}

// joinMemories writes that of some shards.
func (f *Folder) joinMemories(shards []*Folder) error {
	all, isJoined := memory.New(f.Manifest.System), map[memory.Key]bool{}
	for _, shard := range shards {
		list, err := shard.Checklist()
		if err != nil {
			return err
		}
		m := shard.Memory()
		if m == nil || list == nil {
			continue
		}
		all.Join(m, list.Entries, isJoined)
		if len(all.Suite.Calls) == 0 || shard.Manifest.IsLastShard() { // that has run each test alone
			all.Suite = m.Suite
		}
	}
	if len(all.Faults) == 0 {
		return nil
	}
	return f.SaveMemory(all)
}
