package assertion

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"hash/crc32"
	"io"
	"os"
	"path"
	"path/filepath"
	"time"
)

// SavedFile, in the folder of a run, has a [Saved] in each line.
const SavedFile = "overwritten.jsonl"

// Saved is a record of a file that was overwritten afterwards.
type Saved struct {
	File   File
	Record Record
	When   int64
}

const (
	headBytes   = 1 << 20                      // the beginning of a file, by which an overwrite is noticed
	mostAtOnce  = 64 << 20                     // bytes that one look reads
	mostKept    = 10_000                       // records in memory, and as many more that are broken
	sweepPause  = time.Second                  // between two looks at all files
	pollPause   = 10 * time.Millisecond        // the same, if the kernel reports no changes
	repeatPause = int64(50 * time.Millisecond) // between two dates for a property that is broken again and again
)

// Follower reads the files of a run while they are written.
type Follower struct {
	run     string
	now     func() int64
	grown   func(file string, size, when int64)
	changes *changes
	files   map[string]*followed
	known   map[outcome]bool
	swept   int64 // when the last look at all files began
	head    []byte
	err     error
	stop    chan struct{}
}

// outcome is equal for records of which only the first is kept.
type outcome struct {
	kind       Kind
	id, file   string // only a broken one has a file
	hit, holds bool
}

// followed is what is known of one file.
type followed struct {
	size, next int64 // next is the offset after the last whole record
	modified   time.Time
	checksum   uint32 // of its head
	written    int64  // when it reached its size
	dated      int64  // the last time that was reported
	kept       []Saved
	lines      int // that it has ever had in its head
}

// Follow begins to follow the files of a run. It reports when a file had which size: at once after a record that breaks its property, and
// with the size 0 if the file was overwritten.
func Follow(run string, now func() int64, grown func(file string, size, when int64)) *Follower {
	f := newFollower(run, now, grown)
	go func() {
		for due := time.Now(); ; {
			paths, complete := f.changes.await(5 * pollPause)
			began := time.Now()
			f.lookAt(paths)
			if !began.Before(due) {
				f.sweep()
				pause := sweepPause
				if !complete {
					pause = pollPause
				}
				due = began.Add(max(pause, 20*time.Since(began)))
			}
			select {
			case f.stop <- struct{}{}:
				return
			case <-time.After(min(3*time.Since(began), pollPause)): // a program that writes all the time must not cost a whole processor
			}
		}
	}()
	return f
}

func newFollower(run string, now func() int64, grown func(string, int64, int64)) *Follower {
	return &Follower{
		run: run, now: now, grown: grown, changes: watchChanges(run), swept: now(),
		files: map[string]*followed{}, known: map[outcome]bool{}, stop: make(chan struct{}),
	}
}

// Stop takes a last look. It returns a file that more programs have written than it has shown lines, if there is one.
func (f *Follower) Stop() (missed string, err error) {
	<-f.stop
	return f.finish()
}

func (f *Follower) finish() (missed string, err error) {
	paths, _ := f.changes.await(0)
	f.lookAt(paths)
	f.sweep()
	for name, file := range f.files {
		if path.Base(name) == sdkFile && file.size < headBytes && f.changes.writers[name] > file.lines {
			missed = max(missed, name)
		}
	}
	return missed, errors.Join(f.err, f.changes.close())
}

func (f *Follower) lookAt(paths []string) {
	for _, name := range paths {
		if file, ok := fileAt(f.run, name); ok {
			f.look(file)
		}
	}
}

func (f *Follower) sweep() {
	began := f.now()
	for _, file := range Files(f.run) {
		if old := f.files[file.Path]; old == nil || old.size != file.Info.Size() || !old.modified.Equal(file.Info.ModTime()) {
			f.look(file)
		}
	}
	for name, file := range f.files {
		f.date(name, file)
		if file.size > 0 && len(file.kept) > 0 {
			if now, ok := fileAt(f.run, name); !ok || now.Info.Size() == 0 {
				f.save(name, file)
			}
		}
	}
	f.swept = began
}

func (f *Follower) date(name string, file *followed) {
	if file.dated != file.written {
		file.dated = file.written
		f.grown(name, file.size, file.written)
	}
}

// look reads what is new in a file.
func (f *Follower) look(file File) {
	in, err := os.Open(filepath.Join(f.run, file.Path))
	if err != nil {
		return // the judge reports a file that cannot be read
	}
	defer in.Close()
	old, size := cmp.Or(f.files[file.Path], &followed{}), file.Info.Size()
	if f.files[file.Path] = old; f.head == nil {
		f.head = make([]byte, headBytes)
	}
	n, _ := in.ReadAt(f.head[:min(size, headBytes)], 0) // it may have shrunk
	head := f.head[:n]
	if n < headBytes {
		size = int64(n)
	}
	if size < old.size || crc32.ChecksumIEEE(head[:min(old.size, headBytes)]) != old.checksum {
		f.save(file.Path, old)
	}
	if old.modified = file.Info.ModTime(); size == old.size {
		return
	}
	added := head[min(old.size, headBytes):]
	old.lines += max(1, bytes.Count(added, []byte("\n")), bytes.Count(added, []byte(`"antithesis_`)))
	from, now := max(old.next, old.size-8*maxField), f.now()
	old.size, old.checksum = size, crc32.ChecksumIEEE(head)
	old.written = max(old.written+1, f.swept, min(now, now-int64(time.Since(old.modified)))) // the wall clock may have jumped
	rest := max(from, int64(n))
	f.read(file, from, io.MultiReader(bytes.NewReader(head[min(from, int64(n)):]), io.NewSectionReader(in, rest, min(size-rest, mostAtOnce))))
}

// read keeps the first record of each outcome in a text that begins at an offset of a file.
func (f *Follower) read(file File, from int64, text io.Reader) {
	state := f.files[file.Path]
	_, _ = Scan(text, func(r Record) { // the judge reports damage
		if from+r.End < state.size {
			state.next = from + r.End
		}
		o, most := outcome{kind: r.Kind, id: r.ID, hit: r.Hit, holds: r.True}, mostKept
		if r.Breaks() {
			o.file, most = file.Path, 2*mostKept
		}
		news := !f.known[o] && len(f.known) < most
		if news {
			r.Line, r.End = 0, 0
			f.known[o], state.kept = true, append(state.kept, Saved{file, r, state.written})
		}
		if r.Breaks() && (news || state.written-state.dated >= repeatPause) {
			f.date(file.Path, state)
		}
	})
}

// save writes down the records of a file that has been overwritten, and begins it anew.
func (f *Follower) save(name string, file *followed) {
	out, err := os.OpenFile(filepath.Join(f.run, SavedFile), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err == nil {
		for _, saved := range file.kept {
			err = cmp.Or(err, json.NewEncoder(out).Encode(saved))
		}
		err = errors.Join(err, out.Close())
	}
	f.err, *file = cmp.Or(f.err, err), followed{lines: file.lines}
	f.grown(name, 0, f.now())
}
