//go:build linux && (amd64 || arm64)

package disk

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestStart_NoProgram(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	cmd := exec.Command(filepath.Join(dir, "missing"))
	var text strings.Builder
	cmd.Stderr = &text
	if err := d.Start(cmd); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err == nil || cmd.ProcessState.ExitCode() != 127 || !strings.Contains(text.String(), "no such file") {
		t.Errorf("%v, and the output is %q", err, &text)
	}
}

func TestSyncDelay(t *testing.T) {
	t.Parallel()
	const delay = 100 * time.Millisecond
	d, dir := newDisk(t)
	d.Set(Fault{SyncDelay: delay})
	begin := time.Now()
	if errs := script(t, d, dir, "append f 1", "sync f", "sync-dir .", "append-sync f 2"); errs != "" {
		t.Error(errs)
	}
	if took := time.Since(begin); took < 3*delay || d.Hits() != 3 {
		t.Errorf("three syncs took %v, and %d were delayed", took, d.Hits())
	}
}

func TestSyncHangs(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Set(Fault{SyncDelay: Forever})
	p := start(t, d, dir, "append f 1", "sync f")
	awaitHits(t, d, 1)
	p.kill(t)

	p = start(t, d, dir, "append f 1", "sync f")
	awaitHits(t, d, 2)
	d.Set(Fault{})
	if errs := p.errors(t); errs != "" {
		t.Error(errs)
	}
	p.kill(t)
}

func TestSyncError(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Set(Fault{SyncError: true})
	errs := script(t, d, dir, "append f 1", "sync f", "sync-dir .", "append-sync f 2")
	if strings.Count(errs, "input/output error") != 3 || d.Hits() != 3 || contents(t, dir)["f"] != "1" {
		t.Errorf("the program saw %q", errs)
	}
}

func TestSyncLost(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	script(t, d, dir, "append f 1", "sync f")
	d.Set(Fault{SyncLost: true})
	if errs := script(t, d, dir, "append f 2", "sync f", "append-sync f 3", "mkdir d", "sync-dir ."); errs != "" {
		t.Errorf("a lost sync reported an error: %s", errs)
	}
	if got := contents(t, dir)["f"]; got != "123" {
		t.Errorf("the file holds %q before the power loss", got)
	}
	loss, err := d.Lose(t.Context())
	if got := contents(t, dir); err != nil || loss.Bytes != 2 || len(got) != 1 || got["f"] != "1" {
		t.Errorf("%+v (%v) left %q", loss, err, got)
	}
}

func TestWriteError(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Set(Fault{WriteError: true})
	errs := script(t, d, dir, "append f 123", "append-vector f 4", "append-copy f 5", "append-sync f 6")
	if strings.Count(errs, "input/output error") != 4 || contents(t, dir)["f"] != "" {
		t.Errorf("the program saw %q", errs)
	}
}

func TestFull(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Set(Fault{Full: true, Space: 2 * pageSize})
	errs := script(t, d, dir, "allocate f", "append g 1", "overwrite f 23", "allocate h")
	if strings.Count(errs, "no space left") != 2 || !strings.Contains(errs, "append g 1") || d.Hits() != 2 {
		t.Errorf("the program saw %q", errs)
	}
}

// Other files of the program are on another disk.
func TestFaults_OnlyInDataDirectory(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Set(Fault{SyncError: true, WriteError: true})
	other := t.TempDir()
	if errs := script(t, d, other, "append f 1", "sync f", "remove f"); errs != "" {
		t.Error(errs)
	}
	if err := os.WriteFile(filepath.Join(dir, "f"), nil, 0o644); err != nil {
		t.Error(err)
	}
}
