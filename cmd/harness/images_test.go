package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/base/ids"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

// The entrypoint gives the volume to another user, as those of most servers do. The harness is killed, and must still leave a folder that
// its user can delete.
func TestImages_LeaveOnlyOwnFiles(t *testing.T) {
	harness := needMachines(t)
	if err := ids.Missing(); err != nil {
		t.Skipf("needs a range of ids: %v", err)
	}
	t.Setenv(image.CacheVariable, imagetest.TempDir(t))
	img := imagetest.New(t, v1.Config{
		Entrypoint: []string{"/enter"}, Cmd: []string{"redis-server", "--protected-mode", "no", "--appendonly", "yes"}, WorkingDir: "/data",
		Volumes: map[string]struct{}{"/data": {}}, Healthcheck: &v1.HealthConfig{Test: []string{"CMD-SHELL", "test -d /data"}},
	}, imagetest.Programs(t, "sh", "chown", "setpriv", "redis-server"), []imagetest.Entry{
		imagetest.File("enter", "#!/bin/sh\numask 077; echo . >started; chown -R 999 . && exec setpriv --reuid=999 \"$@\"\n"),
	})
	r := startOnMachines(t, harness, "test", "testdata/image.yaml", endless, "--load", imagetest.Save(t, "store:1", img))
	eventually(t, "recorded operations", func() bool { return r.file("history.jsonl") != "" })
	if id, _ := img.ConfigName(); !strings.Contains(r.file("manifest.json"), id.String()) {
		t.Errorf("the manifest lacks %s: %s", id, r.file("manifest.json"))
	}
	if said, err := exec.Command(harness, "images", "clear").CombinedOutput(); code(t, err) != exitUsage {
		t.Errorf("the cache was emptied during a run: %s", said)
	}
	if err := r.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	r.ends(t, -1, "image store:1: layer 2 of 2: unpacking")
	err := filepath.Walk(r.out, func(path string, info fs.FileInfo, err error) error {
		if err == nil && int(info.Sys().(*syscall.Stat_t).Uid) != os.Geteuid() {
			t.Errorf("%s belongs to another user", path)
		}
		return err
	})
	if err != nil || r.file("n1/data/_data/started") == "" {
		t.Errorf("the volume cannot be read: %v", err)
	}
	if said, err := exec.Command(harness, "images", "clear").CombinedOutput(); err != nil || !strings.HasSuffix(string(said), ": 1\n") {
		t.Errorf("emptying the cache: %v: %s", err, said)
	}
}
