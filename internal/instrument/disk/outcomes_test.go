//go:build linux && (amd64 || arm64)

package disk

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// lose cuts the power, and returns what was lost.
func lose(t *testing.T, d *Disk, outcome Outcome, seed uint64) Loss {
	t.Helper()
	loss, err := d.LoseSome(t.Context(), outcome, seed)
	if err != nil {
		t.Fatal(err)
	}
	return loss
}

// succeed runs a script that must have no errors.
func succeed(t *testing.T, d *Disk, dir string, operations ...string) {
	t.Helper()
	if errs := script(t, d, dir, operations...); errs != "" {
		t.Fatal(errs)
	}
}

func TestLoseSome(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 2*sectorSize)
	for _, c := range []struct {
		outcome Outcome
		ops     []string
		want    []string // each is left by some seed, and nothing else
	}{
		{KeepPrefix, []string{"append f 1", "append f 2", "append f 3"}, []string{"ab", "ab1", "ab12"}},
		{KeepTorn, []string{"append f " + long}, []string{("ab" + long)[:sectorSize], ("ab" + long)[:2*sectorSize]}},
		{KeepReordered, []string{"overwrite f X", "second-page f Y"}, []string{"ab" + zeros[2:] + "Y"}},
		{KeepReordered, []string{"second-page f Y", "overwrite f X"}, []string{"aX"}},
		{KeepZeros, []string{"append f 12"}, []string{"ab\x00\x00"}},
	} {
		var left []string
		for seed := uint64(0); len(left) < len(c.want) && seed < 20; seed++ {
			d, dir := newDisk(t)
			if err := os.WriteFile(filepath.Join(dir, "f"), []byte("ab"), 0o644); err != nil {
				t.Fatal(err)
			}
			succeed(t, d, dir, c.ops...)
			lose(t, d, c.outcome, seed)
			if got := contents(t, dir)["f"]; !slices.Contains(left, got) {
				left = append(left, got)
			}
		}
		if slices.Sort(left); !slices.Equal(left, c.want) {
			t.Errorf("%s left %q, want %q", c.outcome, left, c.want)
		}
	}
}

func TestLose_Details(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	succeed(t, nil, dir, "append f abc", "append a 1")
	succeed(t, d, dir, "append f de", "rename a b", "chmod f")
	want := []string{"b: lost the rename from a", "f: lost a change of its mode or attributes", "f: lost 2 written bytes at 3-5; its size went from 5 to 3"}
	if diff := cmp.Diff(want, lose(t, d, KeepNothing, 0).Details); diff != "" {
		t.Error(diff)
	}
	if info, err := os.Stat(filepath.Join(dir, "f")); err != nil || info.Mode()&0o200 == 0 {
		t.Errorf("the mode is not restored: %v (%v)", info, err)
	}
}

func TestLose_AfterFailedSync(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	succeed(t, nil, dir, "append f abc", "append g abc")
	d.Set(Fault{SyncError: true})
	script(t, d, dir, "overwrite f X", "overwrite g X", "sync f", "sync g")
	d.Set(Fault{})
	succeed(t, d, dir, "sync f", "append g d", "sync g")
	lose(t, d, KeepNothing, 0)
	if diff := cmp.Diff(files{"f": "abc", "g": "aXcd"}, contents(t, dir)); diff != "" {
		t.Error(diff)
	}
}

func TestLose_AfterFailedWriteBack(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	succeed(t, nil, dir, "append f abc")
	d.Set(Fault{WriteBackError: true})
	script(t, d, dir, "overwrite f X", "sync f")
	succeed(t, d, dir, "sync f")
	if lose(t, d, KeepNothing, 0); d.Hits() != 1 || contents(t, dir)["f"] != "abc" {
		t.Errorf("%d syncs failed, and the power loss left %q", d.Hits(), contents(t, dir))
	}
}

func TestLose_WrittenBack(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	var seconds atomic.Int64
	d.now = func() time.Time { return time.Unix(seconds.Load(), 0) }
	succeed(t, d, dir, "append f old")
	seconds.Store(20)
	succeed(t, d, dir, "append f new")
	seconds.Store(31)
	if lose(t, d, KeepNothing, 0); contents(t, dir)["f"] != "old" {
		t.Errorf("the power loss left %q", contents(t, dir))
	}
}

func TestHoldSync(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	succeed(t, nil, dir, "append f a", "append g abc")
	d.hold = &hold{reached: make(chan struct{})}
	p := start(t, d, dir, "append f b", "overwrite g X", "datasync g", "sync f")
	<-d.hold.reached
	p.kill(t)
	lose(t, d, KeepNothing, 0)
	if diff := cmp.Diff(files{"f": "a", "g": "aXc"}, contents(t, dir)); diff != "" {
		t.Errorf("only the sync that has ended may count:\n%s", diff)
	}
}

func TestSync_CoversOnlyEarlierWrites(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Set(Fault{SyncDelay: Forever})
	p := start(t, d, dir, "append f early", "sync f")
	awaitHits(t, d, 1)
	succeed(t, d, dir, "append f late")
	d.Set(Fault{})
	p.errors(t)
	p.kill(t)
	if lose(t, d, KeepNothing, 0); contents(t, dir)["f"] != "early" {
		t.Errorf("the power loss left %q", contents(t, dir))
	}
}

func TestLose_SaysWhatItCannotReach(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	other, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	succeed(t, d, other, "append db 1")
	if loss := lose(t, d, KeepNothing, 0); !loss.Unused || !slices.Equal(loss.Outside, []string{other + "/db"}) {
		t.Errorf("a store outside: %+v", loss)
	}
	succeed(t, d, dir, "append f 1")
	if loss := lose(t, d, KeepNothing, 0); loss.Unused || loss.Outside != nil {
		t.Errorf("a little file outside: %+v", loss)
	}
	succeed(t, d, dir, "rename "+other+"/db db", "append f 1", "swap-blocks f")
	if loss := lose(t, d, KeepNothing, 0); len(loss.NotObserved) != 2 {
		t.Errorf("changes that cannot be seen: %+v", loss)
	}
}

func TestLargeFile_TakesNoMemory(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	succeed(t, d, dir, "append f abc", "grow f", "sync f", "ftruncate f", "grow f")
	if err := d.awaitEnd(t.Context()); err != nil || d.memory > pageSize {
		t.Errorf("%d bytes are kept (%v)", d.memory, err)
	}
	if loss := lose(t, d, KeepNothing, 0); len(loss.Files) != 1 {
		t.Errorf("%+v", loss)
	}
}

func TestSignals_InterruptNoCall(t *testing.T) {
	t.Parallel()
	if !canRepeat {
		t.Skip("a tracer cannot repeat calls on this processor")
	}
	d, dir := newDisk(t)
	succeed(t, d, dir, "under-signals f")
	lose(t, d, KeepNothing, 0)
}
