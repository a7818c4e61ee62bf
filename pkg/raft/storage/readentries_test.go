package storage

import (
	"bytes"
	"errors"
	"io/fs"
	"slices"
	"testing"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// TestReadEntries reads entries again while a node replaces, compacts and reinstalls its log and restarts, with all, some or
// hardly any entries in memory.
func TestReadEntries(t *testing.T) {
	t.Parallel()
	options := testOptions(vfs.NewMem())
	d := newDriver(1)
	older, configurations := 0, 0
	for step := range 900 {
		if step%15 == 0 {
			if d.log != nil {
				mustClose(t, d.log)
			}
			options.LogMemoryBytes = []int{-1, 1, 3000}[step/15%3]
			log, found := mustOpen(t, options)
			older, configurations = older+len(found.State.Older), configurations+len(found.State.Configurations)
			must(t, d.adopt(log, complete(t, log, found.State)))
		}
		must(t, d.step())
		first := d.acked.Compacted.Index + 1
		for i := first; i <= d.acked.last(); i += 1 + protocol.Index(d.rng.IntN(20)) {
			size := d.rng.IntN(5000)
			got, err := d.log.ReadEntries(i, size)
			must(t, err)
			want := d.acked.Entries[i-first:]
			if len(got) == 0 || len(got) > len(want) || len(got) < len(want) && protocol.DataBytes(got) < size || !slices.EqualFunc(got, want[:len(got)], sameEntry) {
				t.Fatalf("step %d: got %v from %d on, want at least %d bytes of %v", step, got, i, size, want)
			}
		}
		if got, err := d.log.ReadEntries(d.acked.last()+1, 1); len(got) > 0 || err != nil {
			t.Fatalf("step %d: after the end: %v, %v", step, got, err)
		}
		if _, err := d.log.ReadEntries(first-1, 1); !errors.Is(err, ErrCompacted) {
			t.Fatalf("step %d: got %v for a compacted entry, want ErrCompacted", step, err)
		}
	}
	t.Logf("%v, %d terms and %d configurations were not loaded", d.done, older, configurations)
	if older == 0 || configurations == 0 {
		t.Error("all entries were always in memory")
	}
}

func sameEntry(a, b protocol.Entry) bool {
	return a.Position() == b.Position() && a.Kind == b.Kind && bytes.Equal(a.Data, b.Data)
}

// complete returns a recovered state with all its entries, after checking what it says of those that were not loaded.
func complete(t *testing.T, log *Log, state protocol.State) protocol.State {
	t.Helper()
	if len(state.Older) == 0 {
		return state
	}
	var all, configurations []protocol.Entry
	var terms []protocol.Position
	for last := state.Older[len(state.Older)-1].Index; ; {
		next := state.Compacted.Index + 1 + protocol.Index(len(all))
		if next > last {
			break
		}
		read, err := log.ReadEntries(next, 1)
		must(t, err)
		all = append(all, read[:min(len(read), int(last-next)+1)]...)
	}
	for i, e := range all {
		if i+1 == len(all) || all[i+1].Term != e.Term {
			terms = append(terms, e.Position())
		}
		if e.Kind == protocol.EntryConfiguration {
			configurations = append(configurations, e)
		}
	}
	if !slices.Equal(terms, state.Older) || !slices.EqualFunc(configurations, state.Configurations, sameEntry) {
		t.Fatalf("recovered terms %v and configurations %v, want %v and %v", state.Older, state.Configurations, terms, configurations)
	}
	state.Entries, state.Older, state.Configurations = slices.Concat(all, state.Entries), nil, nil
	return state
}

// TestReadEntries_Continues: reads in a row do not scan a segment from its start each time.
func TestReadEntries_Continues(t *testing.T) {
	t.Parallel()
	const count, size = 64, 100 << 10
	files := &countingFS{FS: vfs.NewMem()}
	options := testOptions(files)
	options.SegmentBytes = 0
	log, _ := mustOpen(t, options)
	for i := range protocol.Index(count) {
		mustPersist(t, log, persist(1, "", protocol.Entry{Index: i + 1, Term: 1, Data: make([]byte, size)}))
	}
	files.read = 0
	for next := protocol.Index(1); next <= count; {
		entries, err := log.ReadEntries(next, 5*size)
		must(t, err)
		if len(entries) == 0 || entries[0].Index != next {
			t.Fatalf("got %d entries from %d on", len(entries), next)
		}
		next += protocol.Index(len(entries))
	}
	if files.read > 3*count*size {
		t.Errorf("read %d bytes to return %d", files.read, count*size)
	}
	mustClose(t, log)
}

// countingFS counts the bytes that are read.
type countingFS struct {
	FS
	read int
}

func (f *countingFS) Open(name string) (File, error) {
	file, err := f.FS.Open(name)
	return countingFile{file, f}, err
}

type countingFile struct {
	File
	fs *countingFS
}

func (f countingFile) ReadAt(p []byte, offset int64) (int, error) {
	n, err := f.File.ReadAt(p, offset)
	f.fs.read += n
	return n, err
}

// A segment that was deleted from outside is an error, and not a reason to look for it forever.
func TestReadEntries_SegmentDeleted(t *testing.T) {
	t.Parallel()
	files := vfs.NewMem()
	log, _ := mustOpen(t, testOptions(files))
	mustPersist(t, log, persist(1, "", protocol.Entry{Index: 1, Term: 1}))
	must(t, files.Remove(log.dir.path(segmentName(log.number))))
	_, err := log.ReadEntries(1, 1)
	if _, ok := errors.AsType[*CorruptError](err); !ok || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v, want a CorruptError that does not look like a compaction", err)
	}
	mustClose(t, log)
}
