package main

import (
	"os/exec"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

func TestCompose_SuiteService(t *testing.T) {
	harness := needMachines(t)
	t.Setenv(image.CacheVariable, imagetest.TempDir(t))
	archive := imagetest.Save(t, "box", imagetest.New(t, v1.Config{}, imagetest.Programs(t, "busybox", "sh")))
	run := func(atRestart string) *machinesRun {
		t.Setenv("AT_RESTART", atRestart)
		return startOnMachines(t, harness, "test", "testdata/suiteservice", "testdata/suiteservice/plan.yaml", "--suite-service", "tests", "--load", archive)
	}
	sound := run("true")
	forgetful := run("busybox rm /site/greeting")
	if err := sound.Wait(); err != nil {
		t.Errorf("%v: %s", err, &sound.said)
	}
	forgetful.ends(t, exitFail, "greets failed: no greeting")
	if !strings.Contains(forgetful.said.String(), "--suite-service tests") {
		t.Errorf("the command lacks its flag: %s", &forgetful.said)
	}
	if forgetful.file("service-tests/data/node_modules/_/_e2e/test_copy.py") == "" {
		t.Fatal("the run has kept no copy of the tests")
	}
	beside := exec.Command("sh", "-c", `for data in */plan/service-tests/data/*/*; do cp -R "$data" "$data.removed"; done`) // as in a power loss
	beside.Dir = forgetful.out
	if said, err := beside.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	for program, line := range map[string]string{
		"find":   `[ "$(umask)" != 0022 ] || ! find ./* -name node_modules -prune -o -type d ! -perm -005 -print | grep .`, // the suite may be another user
		"git":    `git init -q && [ -z "$(git status --porcelain)" ]`,
		"node":   "node --test",
		"pytest": "pytest -q; [ $? = 5 ]", // it has found no test
	} {
		t.Run(program+" meets no file of a run", func(t *testing.T) {
			if exec.Command(program, "--version").Run() != nil {
				t.Skip("needs " + program)
			}
			cmd := exec.Command("sh", "-c", line)
			cmd.Dir = forgetful.out
			if said, err := cmd.CombinedOutput(); err != nil {
				t.Errorf("%v: %s", err, said)
			}
		})
	}
}
