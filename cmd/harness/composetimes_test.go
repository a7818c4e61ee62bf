package main

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

// busyboxProjects returns a function that starts a test of a compose file. Its image "box" has a web server, and an installer for it.
func busyboxProjects(t *testing.T) func(services, timeline string) *machinesRun {
	harness := needMachines(t)
	t.Setenv(image.CacheVariable, imagetest.TempDir(t))
	files := append(imagetest.Programs(t, "busybox", "sh", "sleep"), imagetest.File("index.html", "hello"),
		imagetest.File("serve", "#!/bin/sh\n[ -z \"$INSTEAD\" ] || exec $INSTEAD\nexec busybox httpd -f -p ${1:-80}\n"),
		imagetest.File("get", "#!/bin/sh\nexec busybox wget -qO- http://$1/\n"),
		imagetest.File("late", "#!/bin/sh\n[ ! -e /tmp/ran ] || exit 0\necho >/tmp/ran; sleep 28; busybox httpd; echo listens; exec sleep 600\n"),
		imagetest.File("install-slowly", "#!/bin/sh\n/serve 127.0.0.1:80 & until [ -e /tmp/checked ]; do sleep 0.2; done; sleep 3; kill $!; wait; exec /serve\n"),
		imagetest.File("install", "#!/bin/sh\n/serve 127.0.0.1:80 & sleep 2; kill $!; wait; exec /serve\n"))
	archive := imagetest.Save(t, "box", imagetest.New(t, v1.Config{Cmd: []string{"/serve"}, ExposedPorts: map[string]struct{}{"80/tcp": {}}}, files))
	return func(services, timeline string) *machinesRun {
		dir := t.TempDir()
		if err := errors.Join(
			os.WriteFile(dir+"/compose.yaml", []byte("services:"+strings.ReplaceAll(services, "BOX", "image: box, pull_policy: never")), 0o644),
			os.WriteFile(dir+"/plan.yaml", []byte("name: plan\nload: {off: true}\ntimeline: "+timeline), 0o644),
		); err != nil {
			t.Fatal(err)
		}
		return startOnMachines(t, harness, "test", dir, dir+"/plan.yaml", "--load", archive)
	}
}

func TestCompose_StartsAndStops(t *testing.T) {
	start := busyboxProjects(t)
	const again, healthy = "[kill: db, restart: db]", "depends_on: {db: {condition: service_healthy}}"
	for name, c := range map[string]struct { // they run side by side, because most of them only wait
		run        *machinesRun
		code       int
		file, text string
	}{
		"a temporary server": {start(`
  db: {BOX, command: /install, healthcheck: {test: /get 127.0.0.1, interval: 1h}}
  app: {BOX, command: /get db, `+healthy+`}`, again), exitPass, "app/stdout.log", "hello"},
		"a temporary server that outlives the first check": {start(`
  db: {BOX, command: /install-slowly, healthcheck: {test: "/get 127.0.0.1 && echo >/tmp/checked", interval: 1s}}
  app: {BOX, command: /get db, `+healthy+`}`, again), exitPass, "app/stdout.log", "hello"},
		"a check that would harm the start": {start(`
  db: {BOX, command: "sh -c 'busybox httpd -p 81; sleep 2; [ -e /tmp/key ] || exec /serve'", expose: [80, 81], healthcheck: {test: "echo >/tmp/key; /get db", interval: 1h}}`,
			"[pause: db, resume: db]"), exitPass, "result.json", "pass"},
		"a setup job": {start(`
  db: {BOX, restart: always}
  topics: {BOX, command: "sh -c 'sleep 2; /get db'"}`, "[kill: db, {restart: db, after: 3s}]"), exitPass, "topics/stdout.log", "hello"},
		"a slow start": {start(`
  db: {BOX, command: "sh -c 'sleep 21; exec /serve'", expose: [80]}`, "[pause: db, resume: db]"), exitPass, "result.json", "pass"},
		"a kill after the grace period": {start(`
  db: {BOX, command: "sh -c 'trap \"sleep 11; echo drained\" TERM; /serve & wait; wait'", expose: [80], stop_grace_period: 16s}`,
			"[stop: db, restart: db]"), exitPass, "db/stdout.log", "drained"},
		"a job and a worker in the image of a server": {start(`
  db: {BOX}
  job: {BOX, environment: [INSTEAD=sleep 0]}
  worker: {BOX, environment: [INSTEAD=sleep 600]}`, "[kill: worker, restart: worker]"), exitPass, "result.json", "worker never served"},
		"a server that listens late, and never again": {start(`
  db: {BOX, environment: [INSTEAD=/late]}`, "[{await: {printed: {of: db, line: listens}}, within: 1m}, kill: db, restart: db]"), exitFail, "result.json", "exit status 0"},
		"no order after a power loss": {start(`
  db: {BOX, restart: always, command: "sh -c 'sleep 4; exec /serve'", healthcheck: {test: /get db}}
  app: {BOX, restart: always, command: "sh -c '/get db || echo \" alone\"; exec /serve'", expose: [80], `+healthy+`}`,
			"[power: all, restart: all]"), exitPass, "app/stdout.log", "hello alone"},
		"a hook": {start(`
  db: {BOX, healthcheck: {test: "[ -e /tmp/made ]"}, post_start: [{command: "sh -c 'echo >$$F'", working_dir: /tmp, environment: [F=made]}]}`,
			again), exitPass, "result.json", "pass"},
		"a hook that fails": {start(`
  db: {BOX, post_start: [{command: "sh -c 'echo no bucket; exit 1'"}]}`, again), exitUsage, "../junit.xml", "no bucket"},
	} {
		if got := code(t, c.run.Wait()); got != c.code || !strings.Contains(c.run.file(c.file), c.text) {
			t.Errorf("%s: exit code %d, and %s has %.300q:\n%s", name, got, c.file, c.run.file(c.file), &c.run.said)
		}
	}
}

func TestCompose_KeepsItsSetupInAPowerLoss(t *testing.T) {
	start := busyboxProjects(t)
	for setup, want := range map[string]string{"echo key >/data/key": "/data/key", "echo nothing": "/data/*"} {
		run := start(`
  db: {BOX, expose: [80], volumes: [/data], command: "sh -c 'echo /data/*; echo some data >/data/own; exec /serve'"}
x-whitewater: {setup: [{run: [sh, -c, "`+setup+`"]}]}`, "[power: all, restart: all]")
		if err := run.Wait(); err != nil || !strings.HasPrefix(run.file("db/stdout.log"), "/data/*\n"+want) {
			t.Errorf("after the setup %q, it found %q:\n%s", setup, run.file("db/stdout.log"), &run.said)
		}
	}
}

func TestCompose_ShowsNoSecret(t *testing.T) {
	start, key := busyboxProjects(t), filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(key, []byte("sesame-of-a-file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("SHOP_PASSWORD", `sesame"&1`)
	t.Setenv("SHOP_WORD", "sesame-word")
	const secrets = "secrets: [key, word], environment: [SHOP_PASSWORD]"
	const show = "read a </run/secrets/key; read b </run/secrets/word; echo panic: $$a $$b $$SHOP_PASSWORD."
	for want, then := range map[int]string{exitFail: "exec /serve", exitUsage: "exit 1"} {
		run := start("\n  db: {BOX, expose: [80], "+secrets+`, command: [sh, -c, "`+show+"; "+then+`"]}`+
			"\nsecrets: {key: {file: "+key+"}, word: {environment: SHOP_WORD}}", "[pause: db, resume: db]")
		run.ends(t, want, "panic: XXXXXXXXXXXXXXXX XXXXXXXXXXX XXXXXXXXX.")
		err := filepath.WalkDir(run.out, func(path string, entry fs.DirEntry, _ error) error {
			if !entry.Type().IsRegular() {
				return nil
			} else if text, _ := os.ReadFile(path); bytes.Contains(text, []byte("sesame")) {
				t.Errorf("%s has a secret", path)
			}
			return nil
		})
		if err != nil || strings.Contains(run.said.String(), "sesame") {
			t.Errorf("%s (%v)", &run.said, err)
		}
		if stored, _ := filepath.Glob(run.out + "/*/plan"); want == exitFail && code(t, exec.Command(run.Path, "check", stored[0]).Run()) != want {
			t.Error("the stored run has another verdict")
		}
	}
}
