package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestPlaywright_FindsTheBugOfTheGuestbook(t *testing.T) {
	program, findErr := exec.LookPath("playwright")
	program, _ = filepath.EvalSymlinks(program)
	modules, _, isOfNode := strings.Cut(program, "/node_modules/")
	if _, err := os.Stat("/usr/bin/chromium"); errors.Join(err, findErr) != nil || !isOfNode || testing.Short() {
		t.Skip("slow, and needs chromium and the program playwright of @playwright/test")
	}
	harness := needMachines(t)
	example := t.TempDir()
	const script = `cp -R ../../examples/guestbook/. "$1" && rm -rf "$1/node_modules" && ln -s "$2/node_modules" "$1"`
	if said, err := exec.Command("sh", "-c", script, "sh", example, modules).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	t.Chdir(example)
	t.Setenv("npm_config_update_notifier", "false")
	list := func(more ...string) *machinesRun {
		args := []string{"checklist", "guestbook.yaml", "--faults=lose-reply", "--first", "--parallel=1", "--dir", t.TempDir()}
		r := &machinesRun{Cmd: exec.Command(harness, append(args, more...)...)}
		r.Stdout, r.Stderr = &r.said, &r.said
		if err := r.Start(); err != nil {
			t.Fatal(err)
		}
		return r
	}
	sound := list()
	forgetful := list("--arg=--forget-key")
	if err := sound.Wait(); err != nil {
		t.Errorf("%v: %s", err, &sound.said)
	}
	forgetful.ends(t, exitFail, "signs once failed: expect(locator).toHaveCount(expected) failed Expected: 1 Received: 2")
}
