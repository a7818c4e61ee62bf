package node

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
)

// Files of type past, beside those of the persister.
const (
	servedFile    = "served"          // empty; it exists once the node has led or applied a command
	snapshotsFile = "snapshots.jsonl" // each snapshot that the node has made or received
)

// past is what the node remembers across restarts without Raft's help, as the lab's tester does.
type past struct {
	dir   string
	dog   *watchdog
	noted sync.Once
}

// noteService records that the node has done something that needs a saved state.
func (p *past) noteService() {
	p.noted.Do(func() {
		defer p.dog.excuse()()
		if err := os.WriteFile(filepath.Join(p.dir, servedFile), nil, 0o644); err != nil {
			fail("%v", err)
		}
	})
}

// served reports whether any process of the node has called noteService.
func (p *past) served() bool {
	_, err := os.Stat(filepath.Join(p.dir, servedFile))
	return err == nil
}

// keep writes a snapshot to the disk. Call it before Raft can save that snapshot.
func (p *past) keep(snapshot []byte) {
	defer p.dog.excuse()()
	file, err := os.OpenFile(filepath.Join(p.dir, snapshotsFile), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err == nil {
		_, err = file.Write(append([]byte("\n"), snapshot...)) // a crash may have cut the last line short
		err = errors.Join(err, file.Sync(), file.Close(), syncFolder(p.dir))
	}
	if err != nil {
		fail("keep a snapshot: %v", err)
	}
}

// snapshotAt returns the kept snapshot that ends at an index, or nil.
func (p *past) snapshotAt(index int) []byte {
	defer p.dog.excuse()()
	all, err := os.ReadFile(filepath.Join(p.dir, snapshotsFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		fail("%v", err)
	}
	start := fmt.Appendf(nil, "%s%d,", snapshotStart, index)
	for line := range bytes.Lines(all) {
		if bytes.HasPrefix(line, start) && newestSnapshotIn(line) != nil {
			return line
		}
	}
	return nil
}
