package main

import (
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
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

func TestCompose_ASharedFileIsNoBypass(t *testing.T) {
	const writes = `{BOX, expose: [80], volumes: [files:/s], command: "sh -c 'exec 3<>/s/db; /serve & while sleep 0.1; do echo >&3; /get a & done'"}`
	busyboxProjects(t)("\n  a: "+writes+"\n  b: "+writes+"\nvolumes: {files: {}}", "[{partition: {groups: [a, b]}}, {heal: all, after: 2s}]").ends(t, exitPass, "1 passed")
}

// Neither a job nor a hook runs again, so a power loss must not undo their work.
func TestCompose_APowerLossKeepsTheSetup(t *testing.T) {
	const db = `
  db: {BOX, restart: always, expose: [80], volumes: [files:/s], entrypoint: [sh, -c, "sleep 1; echo >>/s/log; exec /serve"], healthcheck: {test: "/get db && [ -s /s/made ]", interval: 1s}`
	const volumes, timeline = "\nvolumes: {files: {}}", "[power: db, restart: db]"
	start := busyboxProjects(t)
	hook := start(db+", post_start: [{command: busybox cp /index.html /s/made}]}"+volumes, timeline)
	job := start(db+"}\n  job: {BOX, volumes: [files:/s], environment: [INSTEAD=busybox cp /index.html /s/made]}"+volumes, timeline)
	hook.ends(t, exitPass, "1 passed")
	job.ends(t, exitPass, "1 passed")
}

func TestCompose_AWipedServiceRestartsByItsName(t *testing.T) {
	const web = "\n  web: {BOX, expose: [80], volumes: [files:/s]}\nvolumes: {files: {}}"
	busyboxProjects(t)(web, "[kill: web, wipe: web, restart: web]").ends(t, exitPass, "1 passed")
}
