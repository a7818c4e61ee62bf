//go:build linux && (amd64 || arm64)

package disk

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// lossCase is a program that is killed, and what a power loss leaves.
type lossCase struct {
	name   string
	before []string // operations that are all durable
	ops    []string
	want   map[string]string
	bytes  int64
}

type files = map[string]string

var zeros = strings.Repeat("\x00", pageSize)

var lossCases = []lossCase{
	{name: "appended bytes", before: []string{"append f abc"}, ops: []string{"append f de", "append-vector f fg", "append-copy f hi"}, want: files{"f": "abc"}, bytes: 6},
	{name: "synced bytes", before: []string{"append f abc"}, ops: []string{"append f def", "sync f"}, want: files{"f": "abcdef"}},
	{name: "overwritten bytes", before: []string{"append f abcdef"}, ops: []string{"overwrite f XY", "overwrite-vector f Z"}, want: files{"f": "abcdef"}, bytes: 3},
	{name: "overwritten again after a sync", before: []string{"append f abcdef"}, ops: []string{"overwrite f XY", "datasync f", "overwrite f Z"}, want: files{"f": "aXYdef"}, bytes: 1},
	{name: "through a synchronous descriptor", ops: []string{"append f abc", "append-sync f def", "append f g"}, want: files{"f": "abcdef"}, bytes: 1},
	{name: "past the page cache", ops: []string{"append f abc", "sync f", "direct f"}, want: files{"f": "abc"}, bytes: pageSize},
	{name: "allocated in advance", ops: []string{"allocate f", "sync f", "overwrite f abc"}, want: files{"f": zeros + zeros}, bytes: 3},
	{name: "truncated", before: []string{"append f abcdef", "append g abcdef"}, ops: []string{"truncate f", "ftruncate g"}, want: files{"f": "abcdef", "g": "abcdef"}},
	{name: "truncated, then another file synced", before: []string{"append f abcdef"}, ops: []string{"truncate f", "append f x", "append-sync g y"}, want: files{"f": "ab", "g": "y"}, bytes: 1},
	{name: "truncated by another thread, then another file synced", before: []string{"append f abcdef", "append g x"}, ops: []string{"thread ftruncate f", "append-synced g y"}, want: files{"f": "ab", "g": "xy"}},
	{name: "truncated by another thread, then a synchronous write", before: []string{"append f abcdef", "append g x"}, ops: []string{"thread truncate f", "append-sync g y", "append g z"}, want: files{"f": "ab", "g": "xy"}, bytes: 1},
	{name: "allocated by another thread, then another file overwritten and synced", before: []string{"create f", "append g abc"}, ops: []string{"thread allocate f", "overwrite g X", "sync g"}, want: files{"f": zeros + zeros, "g": "aXc"}},
	{name: "truncated and written", before: []string{"append f abcdef"}, ops: []string{"create f", "append f xyz"}, want: files{"f": "abcdef"}, bytes: 3},
	{name: "everything synced", ops: []string{"append f abc", "mkdir d", "append d/g x", "sync-all"}, want: files{"f": "abc", "d/": "", "d/g": "x"}},

	{name: "new file", ops: []string{"append f abc"}, want: files{}, bytes: 3},
	{name: "new file, directory synced", ops: []string{"append f abc", "sync-dir ."}, want: files{"f": ""}, bytes: 3},
	{name: "new directories above a synced file", ops: []string{"mkdir a", "mkdir a/b", "append a/b/f x", "sync a/b/f"}, want: files{"a/": "", "a/b/": "", "a/b/f": "x"}},
	{name: "renamed", before: []string{"append a 1"}, ops: []string{"rename a b"}, want: files{"a": "1"}},
	{name: "renamed, then synced", before: []string{"append a 1"}, ops: []string{"rename a b", "sync-dir ."}, want: files{"b": "1"}},
	{name: "renameat2", before: []string{"append a 1"}, ops: []string{"rename-noreplace a b"}, want: files{"a": "1"}},
	{name: "replaced", before: []string{"append a old"}, ops: []string{"append t new", "sync t", "rename t a"}, want: files{"a": "old", "t": "new"}},
	{name: "removed", before: []string{"append a 1"}, ops: []string{"append a 2", "remove a"}, want: files{"a": "1"}, bytes: 1},
	{name: "removed and made again", before: []string{"append a 1"}, ops: []string{"remove a", "append a 2"}, want: files{"a": "1"}, bytes: 1},
	{name: "exchanged", before: []string{"append a 1", "append b 2"}, ops: []string{"rename a t", "rename b a", "rename t b"}, want: files{"a": "1", "b": "2"}},
	{name: "a removed tree", before: []string{"mkdir d", "mkdir d/e", "append d/e/f 1"}, ops: []string{"remove d/e/f", "remove d/e", "remove d"}, want: files{"d/": "", "d/e/": "", "d/e/f": "1"}},
	{name: "a renamed directory", before: []string{"mkdir d", "append d/f 1"}, ops: []string{"rename d e", "append e/g 2"}, want: files{"d/": "", "d/f": "1"}, bytes: 1},
	{name: "links", before: []string{"append f 1", "symlink f s"}, ops: []string{"link f g", "remove s", "symlink g s"}, want: files{"f": "1", "s": "f"}},
	{name: "renamed, then another file overwritten and synced", before: []string{"append a 1", "append g abc"}, ops: []string{"rename a b", "overwrite g X", "datasync g"}, want: files{"a": "1", "g": "aXc"}},
	{name: "renamed, then a clean file synced", before: []string{"append a 1", "append g 2"}, ops: []string{"rename a b", "sync g"}, want: files{"a": "1", "g": "2"}},
	{name: "renamed, then another directory synced", before: []string{"append a 1", "mkdir d"}, ops: []string{"rename a b", "sync-dir d"}, want: files{"a": "1", "d/": ""}},
	{name: "renamed, then another file grown and synced", before: []string{"append a 1", "append g 2"}, ops: []string{"rename a b", "append g 3", "datasync g"}, want: files{"b": "1", "g": "23"}},
	{name: "renamed, then itself synced", before: []string{"append a 1"}, ops: []string{"rename a b", "sync b"}, want: files{"b": "1"}},
	{name: "RENAME_EXCHANGE", before: []string{"append a 1", "append b 2"}, ops: []string{"exchange a b"}, want: files{"a": "1", "b": "2"}},
	{name: "RENAME_EXCHANGE, synced", before: []string{"append a 1", "append b 2"}, ops: []string{"exchange a b", "sync-dir ."}, want: files{"a": "2", "b": "1"}},
	{name: "changed, then both names removed", before: []string{"append f abc", "link f g"}, ops: []string{"overwrite f X", "remove f", "append g d", "remove g"}, want: files{"f": "abc", "g": "abc"}, bytes: 2},
	{name: "O_TMPFILE", ops: []string{"tmpfile f abc", "sync-dir ."}, want: files{"f": ""}, bytes: 3},
	{name: "openat2", before: []string{"append f abc"}, ops: []string{"openat2 f", "openat2 g"}, want: files{"f": "abc"}},
	{name: "created through a symbolic link", before: []string{"symlink f s"}, ops: []string{"create s"}, want: files{"s": "f"}},
	{name: "synced through a hard link", before: []string{"append f a", "link f g"}, ops: []string{"append f b", "sync g"}, want: files{"f": "ab", "g": "ab"}},

	{name: "a synchronous write to another page", before: []string{"append f abc", "allocate f"}, ops: []string{"overwrite f X", "second-page-sync f Y"}, want: files{"f": "abc" + zeros[3:] + "Y" + zeros[1:]}, bytes: 1},
	{name: "sendfile and splice", before: []string{"append f a", "append g bc"}, ops: []string{"sendfile f g", "sync f", "splice f d", "sendfile f g"}, want: files{"f": "abc", "g": "bc"}, bytes: 3},
	{name: "sync_file_range", before: []string{"append f a"}, ops: []string{"append f b", "sync-range f"}, want: files{"f": "a"}, bytes: 1},
	{name: "a hole", before: []string{"append f abc"}, ops: []string{"punch f"}, want: files{"f": "abc"}},
	{name: "mapped and synced", before: []string{"append f abc"}, ops: []string{"map f X", "append f d"}, want: files{"f": "Xbc"}, bytes: 1},
	{name: "mapped", before: []string{"append f abc"}, ops: []string{"protect f X"}, want: files{"f": "abc"}, bytes: 1},
	{name: "mapped, then the file synced", before: []string{"append f abc"}, ops: []string{"protect f X", "sync f"}, want: files{"f": "Xbc"}},
	{name: "written, then a mapping synced", before: []string{"append f abc"}, ops: []string{"overwrite f X", "msync f"}, want: files{"f": "aXc"}},
}

func TestLose(t *testing.T) {
	t.Parallel()
	for _, c := range lossCases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			d, dir := newDisk(t)
			if errs := script(t, nil, dir, c.before...); errs != "" {
				t.Fatal(errs)
			}
			if errs := script(t, d, dir, c.ops...); errs != "" {
				t.Fatal(errs)
			}
			loss, err := d.Lose(t.Context())
			if err != nil || loss.Bytes != c.bytes || len(loss.NotObserved) > 0 {
				t.Errorf("%+v (%v), want %d bytes", loss, err, c.bytes)
			}
			if diff := cmp.Diff(c.want, contents(t, dir)); diff != "" {
				t.Errorf("the power loss left (-want +got):\n%s", diff)
			}
			if again, err := d.Lose(t.Context()); err != nil || !cmp.Equal(again, Loss{Unused: loss.Unused}) {
				t.Errorf("a second power loss undid %+v (%v), though everything that was left is durable", again, err)
			}
			if _, err := os.Stat(d.kept); !os.IsNotExist(err) {
				t.Errorf("removed files are left over: %v", err)
			}
		})
	}
}

func TestLose_WhileProgramRuns(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	p := start(t, d, dir, "append f abc")
	defer p.kill(t)
	p.errors(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if _, err := d.Lose(ctx); err == nil || !strings.Contains(err.Error(), "kill it first") {
		t.Error(err)
	}
}

func TestIOUring_Refused(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	if errs := script(t, d, dir, "io_uring"); !strings.Contains(errs, "not implemented") {
		t.Error(errs)
	}
}

// After a change by another program, the names cannot be undone. It does not matter whether the rename was recorded before that change:
// the rename of a thread that makes no further call is recorded only when the program has ended.
func TestLose_Incomplete(t *testing.T) {
	t.Parallel()
	for _, rename := range []string{"rename f g", "thread rename f g"} {
		d, dir := newDisk(t)
		p := start(t, d, dir, "append f abc", "sync f", rename)
		errs := p.errors(t)
		if err := os.Remove(filepath.Join(dir, "g")); errs != "" || err != nil {
			t.Error(errs, err)
		}
		p.kill(t)
		if _, err := d.Lose(t.Context()); !errors.Is(err, ErrIncomplete) {
			t.Errorf("%s: got %v, want ErrIncomplete", rename, err)
		}
	}
}

func TestSync(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	p := start(t, d, dir, "append f abc")
	p.errors(t)
	d.Sync()
	p.kill(t)
	script(t, d, dir, "append f def")
	if loss, err := d.Lose(t.Context()); err != nil || loss.Bytes != 3 || contents(t, dir)["f"] != "abc" {
		t.Errorf("%+v (%v) left %q", loss, err, contents(t, dir))
	}
}
