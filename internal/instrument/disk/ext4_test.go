//go:build linux && (amd64 || arm64)

package disk

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"
)

var ext4Seeds = flag.Uint64("ext4.seeds", 6, "how many sequences TestModel_AgainstExt4 compares")

const (
	sequenceCalls = 60
	longestWrite  = 2*pageSize - 1 // ext4 may give a longer write one large page, and then refuses all of that page
	largestFile   = 4 * pageSize   // a larger file may need a block for its index, which the model leaves out
)

// sequence is random calls of several threads. No name is used twice, and each write has a byte of its own.
type sequence struct {
	random  *rand.Rand
	calls   []string
	names   []string        // of the files that exist
	written map[string]bool // since the file's last sync
}

// newSequence returns the calls for a seed. With commit, they end with a sync that must save all names and sizes.
func newSequence(seed uint64, commit bool) *sequence {
	s := &sequence{random: rand.New(rand.NewPCG(seed, 0)), written: map[string]bool{}}
	s.calls = []string{"put log write 0 1", "sync log"} // the log has a block, so it can grow on a full disk
	for len(s.calls) < sequenceCalls {
		s.calls = append(s.calls, []string{"", "thread "}[s.random.IntN(2)]+s.next())
	}
	if commit {
		s.calls = append(s.calls, "put log append 1 1", "sync log")
	}
	return s
}

func (s *sequence) next() string {
	r, fresh := s.random, fmt.Sprint("f", len(s.calls))
	if len(s.names) < 3 || r.IntN(12) == 0 {
		s.names = append(s.names, fresh)
		return "create " + fresh
	}
	i := r.IntN(len(s.names))
	name, page := s.names[i], r.IntN(largestFile/pageSize)*pageSize
	switch r.IntN(20) {
	case 0, 1, 2, 3, 4:
		delete(s.written, name)
		return []string{"sync ", "datasync "}[r.IntN(2)] + name
	case 5:
		return []string{"sync-dir .", "mkdir d" + fresh}[r.IntN(2)]
	case 6:
		s.names[i], s.written[fresh] = fresh, s.written[name]
		return "rename " + name + " " + fresh
	case 7:
		s.names = slices.Delete(s.names, i, i+1)
		return "remove " + name
	case 8, 9:
		return fmt.Sprintf("put %s resize %d", name, page)
	case 10:
		return fmt.Sprintf("put %s punch %d %d", name, page, pageSize)
	case 11:
		if !s.written[name] { // ext4 wants a second block for a page that waits for its first
			return fmt.Sprintf("put %s allocate %d %d", name, page, pageSize) // one block: ext4 keeps the first of several if it fails
		}
	}
	s.written[name] = true
	offset := r.IntN(largestFile)
	length := 1 + r.IntN(min(longestWrite, largestFile-offset))
	return fmt.Sprintf("put %s %s %d %d %d", name, writeCalls[r.IntN(len(writeCalls))], offset, length, len(s.calls)*2*pageSize)
}

// aftermath is what a sequence has led to.
type aftermath struct {
	errors        string
	before, after map[string]string // the files around the crash
}

// TestModel_AgainstExt4 makes the same calls on a Disk and on a small ext4 that fills up. The results must be the same. After a crash, ext4
// must have all that the Disk has kept. It may have more, because the model keeps only what XFS keeps too, and Linux may write at any time.
func TestModel_AgainstExt4(t *testing.T) {
	t.Parallel()
	image := emptyExt4(t)
	var source []byte
	for i := range sequenceCalls {
		source = append(source, bytes.Repeat([]byte{byte(i + 1)}, 2*pageSize)...)
	}
	for seed := range *ext4Seeds {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			commit, free := seed%2 == 0, []int64{6, 9, 200}[seed%3]*pageSize
			s := newSequence(seed, commit)
			real := onExt4(t, image, string(source), free, s.calls)

			d, dir := newDisk(t)
			writeSource(t, dir, string(source))
			d.Set(Fault{Full: true, Space: free})
			model := aftermath{errors: script(t, d, dir, s.calls...), before: contents(t, dir)}
			lose(t, d, KeepNothing, 0)
			model.after = contents(t, dir)

			if diff := cmp.Diff(strings.Split(real.errors, "; "), strings.Split(model.errors, "; ")); diff != "" {
				t.Errorf("the calls had other results (-ext4 +model):\n%s", diff)
			} else if !maps.Equal(real.before, model.before) {
				t.Error("the files differ before the crash")
			} else if checkSafe(t, real, model); commit {
				checkCommitted(t, s, real, model)
			}
			if t.Logf("the fault hit %d calls", d.Hits()); t.Failed() {
				t.Log(strings.Join(s.calls, "\n"))
			}
		})
	}
}

// checkSafe checks that ext4 has every name, size and byte that the model has kept.
func checkSafe(t *testing.T, real, model aftermath) {
	for name, newest := range model.before {
		kept, safe := model.after[name]
		left, exists := real.after[name]
		if safe && (!exists || kept == newest && left != newest) {
			t.Errorf("the model has kept %s with %d bytes, and ext4 has %d or others (exists: %t)", name, len(kept), len(left), exists)
			continue
		}
		for i := range min(len(kept), len(newest)) {
			if kept[i] == newest[i] && kept[i] != 0 && (i >= len(left) || left[i] != kept[i]) {
				t.Errorf("the model has kept byte %d of %s, and ext4 has lost it", i, name)
				break
			}
		}
	}
}

// checkCommitted checks that the model has lost no name, and nothing of a file without unsynced writes.
func checkCommitted(t *testing.T, s *sequence, real, model aftermath) {
	if diff := cmp.Diff(slices.Sorted(maps.Keys(real.after)), slices.Sorted(maps.Keys(model.after))); diff != "" {
		t.Errorf("the crash left other names (-ext4 +model):\n%s", diff)
	}
	for name, left := range real.after {
		if kept := model.after[name]; !s.written[name] && kept != left {
			t.Errorf("ext4 has %d bytes of %s, and the model has %d or others", len(left), name, len(kept))
		}
	}
}

// emptyExt4 returns the image of a new file system.
func emptyExt4(t *testing.T) []byte {
	if os.Geteuid() != 0 {
		t.Skip("needs root")
	}
	if _, err := exec.LookPath("mkfs.ext4"); err != nil {
		t.Skip("needs mkfs.ext4")
	}
	path := filepath.Join(t.TempDir(), "image")
	options := "-q -b 4096 -m 0 -N 128 -O has_journal,^fast_commit,^inline_data -E lazy_itable_init=0,lazy_journal_init=0"
	if out, err := exec.Command("mkfs.ext4", append(strings.Fields(options), path, "8M")...).CombinedOutput(); err != nil {
		t.Fatalf("mkfs.ext4: %v: %s", err, out)
	}
	image := copyImage(t, path)
	if _, _, err := mountExt4(t, image); err != nil {
		t.Skip("needs mount: ", err)
	}
	return image
}

// mountExt4 mounts a copy of an image until the test ends. It returns the copy's path and the root. The journal is not committed by time.
func mountExt4(t *testing.T, image []byte) (path, root string, err error) {
	path, root = filepath.Join(t.TempDir(), "image"), t.TempDir()
	if err := os.WriteFile(path, image, 0o600); err != nil {
		return "", "", err
	}
	if out, err := exec.Command("mount", "-t", "ext4", "-o", "loop,noatime,commit=600,noauto_da_alloc", path, root).CombinedOutput(); err != nil {
		return "", "", fmt.Errorf("%w: %s", err, bytes.TrimSpace(out))
	}
	held, err := os.Open(root)
	if err := errors.Join(err, unix.Unmount(root, unix.MNT_DETACH)); err != nil { // so a test that is killed leaves no mount behind
		return "", "", err
	}
	t.Cleanup(func() { held.Close() })
	return path, fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), held.Fd()), nil
}

// copyImage returns what an image held at one moment, even if it is mounted.
func copyImage(t *testing.T, path string) []byte {
	for previous := []byte(nil); ; {
		image, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if bytes.Equal(image, previous) {
			return image
		}
		previous = image
	}
}

// onExt4 makes calls on a file system with some free bytes. The crash is a copy of its image while it is mounted.
func onExt4(t *testing.T, image []byte, source string, free int64, calls []string) (a aftermath) {
	path, root, err := mountExt4(t, image)
	dir := filepath.Join(root, "data")
	if err != nil || os.Mkdir(dir, 0o755) != nil {
		t.Fatal("no data directory", err)
	}
	writeSource(t, dir, source)
	fillUp(t, root, free)
	a.errors = script(t, nil, dir, calls...)
	crashed := copyImage(t, path)
	a.before = contents(t, dir)
	if _, root, err = mountExt4(t, crashed); err != nil {
		t.Fatal(err)
	}
	a.after = contents(t, filepath.Join(root, "data"))
	return a
}

// fillUp leaves a file system with this many free bytes, and syncs it.
func fillUp(t *testing.T, root string, free int64) {
	ballast, err := os.Create(filepath.Join(root, "ballast"))
	if err != nil {
		t.Fatal(err)
	}
	defer ballast.Close()
	for fd, size := int(ballast.Fd()), int64(0); ; {
		var st unix.Statfs_t
		if err := errors.Join(unix.Syncfs(fd), unix.Fstatfs(fd, &st)); err != nil {
			t.Fatal(err)
		}
		excess := int64(st.Bavail)*pageSize - free
		if excess == 0 {
			return
		}
		if excess > pageSize {
			excess -= pageSize // for the index of the ballast
		}
		if err := unix.Fallocate(fd, 0, size, excess); err != nil {
			t.Fatal(err)
		}
		size += excess
	}
}
