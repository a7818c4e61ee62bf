package main

import (
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/image"
	"whitewater/internal/image/imagetest"
)

// The power of one writer fails. The other goes down and comes back with it, and has lost what it had not synced.
func TestCompose_SharedVolume(t *testing.T) {
	harness := needMachines(t)
	t.Setenv(image.CacheVariable, imagetest.TempDir(t))
	archive := imagetest.Save(t, "tools:1", imagetest.New(t, v1.Config{}, imagetest.Programs(t, "sh", "sleep", "sync", "mkdir")))
	run := func(sync string) *machinesRun {
		t.Setenv("SYNC", sync)
		return startOnMachines(t, harness, "test", "testdata/sharedvolume/compose.yaml", "testdata/sharedvolume/plan.yaml", "--load", archive)
	}
	run("sync").ends(t, exitPass, "1 passed")
	run("true").ends(t, exitFail, "the record is lost")
}
