package storage

import (
	"errors"
	"io"
	"syscall"
	"testing"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// TestFreeSpace: a snapshot that would use the last space leaves nothing behind. Once there is space, a snapshot and a compaction
// free what the log took.
func TestFreeSpace(t *testing.T) {
	t.Parallel()
	const capacity, least = 100 << 10, 40 << 10
	files := vfs.NewMem()
	files.Capacity = capacity
	options := testOptions(files)
	options.MinFreeBytes = least
	log, _ := mustOpen(t, options)
	free := func() int64 {
		t.Helper()
		bytes, err := log.FreeSpace()
		must(t, err)
		return bytes
	}
	last := protocol.Index(0)
	for free() > least {
		last++
		mustPersist(t, log, persist(1, "", protocol.Entry{Index: last, Term: 1, Data: make([]byte, 1000)}))
	}
	before := free()
	save := func() error {
		_, err := log.SaveSnapshot(metaAt(position(1, last)), func(w io.Writer) error {
			_, err := io.WriteString(w, "state")
			return err
		})
		return err
	}
	if err := save(); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("got %v, want ENOSPC", err)
	}
	if after := free(); after != before {
		t.Errorf("%d bytes are free after a snapshot that failed, and %d before", after, before)
	}
	files.Capacity += least
	must(t, save())
	mustPersist(t, log, protocol.Persist{HardState: protocol.HardState{Term: 1}, Compact: position(1, last)})
	if after := free(); after < files.Capacity-10<<10 {
		t.Errorf("%d of %d bytes are free after the compaction", after, files.Capacity)
	}
	mustClose(t, log)
}

// TestReclaim: on a nearly full disk, a small snapshot and a compaction free the older snapshots and the only segment. A crash at any step
// loses nothing.
func TestReclaim(t *testing.T) {
	t.Parallel()
	const size = 20 << 10
	optionsFor := func(files *vfs.Mem) Options {
		return Options{Dir: testDir, NodeID: "n1", FS: files, MinFreeBytes: 2 * size, Reclaim: true}
	}
	save := func(log *Log, index protocol.Index, bytes int) error {
		_, err := log.SaveSnapshot(metaAt(position(1, index)), func(w io.Writer) error {
			_, err := w.Write(make([]byte, bytes))
			return err
		})
		return err
	}
	before := vfs.NewMem()
	log, _ := mustOpen(t, optionsFor(before))
	for index := protocol.Index(1); index <= 3; index++ {
		mustPersist(t, log, persist(1, "", protocol.Entry{Index: index, Term: 1, Data: make([]byte, size)}))
	}
	must(t, errors.Join(save(log, 1, size), save(log, 2, size)))
	mustClose(t, log)

	const capacity = 5*size + size/2
	var free int64
	reclaim := func(files *vfs.Mem) error {
		files.Capacity = capacity
		log, _, err := Open(optionsFor(files))
		if err != nil {
			return err
		}
		if err = save(log, 3, 10); err == nil {
			err = log.Persist(protocol.Persist{HardState: protocol.HardState{Term: 1}, Compact: position(1, 3)})
		}
		if err == nil {
			free, err = log.FreeSpace()
		}
		return errors.Join(err, log.Close())
	}
	crashAtEachStep(t, before, reclaim, func(where string, files *vfs.Mem, _ bool) {
		log, found := mustOpen(t, optionsFor(files))
		mustClose(t, log)
		if state := found.State; state.Last().Index != 3 || state.Snapshot.Index < 2 {
			t.Errorf("%s: the log ends at %v, with a snapshot at %v", where, state.Last(), state.Snapshot.Position)
		}
	})
	if free < capacity-size/2 {
		t.Errorf("%d of %d bytes are free", free, capacity)
	}
}
