package upgrade

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"whitewater/cmd/cmdtest"
)

var (
	runReleases  = flag.Bool("releases", false, "build the releases from the history of the repository, and run their nodes")
	onlyNewest   = flag.Bool("newest", false, "with -releases: let TestRolling upgrade only from the newest release")
	onlyOlder    = flag.Bool("older", false, "with -releases: leave out what -newest runs")
	writeRelease = flag.String("write", "", "let this release write its folder in testdata")
)

type release struct {
	commit string
	// refusal is the error with which the release exits when it gets a snapshot of today. Empty: it reads the snapshot.
	refusal string
}

func releases() []release {
	return []release{
		{commit: "1ab35f1", refusal: "version 2, this program knows 1"},
		{commit: "e5366d0a"},
		{commit: "c19c431d"},
		{commit: "6b66484d"},
		{commit: "d6864e3f"},
		{commit: "bee8d125"},
		{commit: "a388caaa"},
		{commit: "8fa93188"},
		{commit: "dbe66992"},
	}
}

func newest() release {
	all := releases()
	return all[len(all)-1]
}

// buildFolder returns the folder in which this user builds the releases. Nodes that run as another user can read it.
func buildFolder(t *testing.T) string {
	dir := filepath.Join(os.TempDir(), fmt.Sprintf("whitewater-releases-%d", os.Getuid()))
	must(t, os.MkdirAll(dir, 0o755))
	info, err := os.Lstat(dir)
	must(t, err)
	if int(info.Sys().(*syscall.Stat_t).Uid) != os.Getuid() {
		t.Fatalf("%s is not a folder of yours: remove it, or set TMPDIR", dir)
	}
	return dir
}

// eachRelease runs a subtest for each release, with its folder in testdata.
func eachRelease(t *testing.T, test func(t *testing.T, folder string)) {
	for _, r := range releases() {
		t.Run(r.commit, func(t *testing.T) { test(t, filepath.Join("testdata", r.commit)) })
	}
}

// raftnode returns today's program.
func raftnode(t *testing.T) string {
	t.Helper()
	if testing.Short() {
		t.Skip("builds the programs")
	}
	return filepath.Join(cmdtest.Bin(t), "raftnode")
}

// build builds programs of a release. It returns the root of its source, which has them in bin/.
// A release always has the same root, so the go command finds its packages in the cache.
func build(t *testing.T, commit string, packages ...string) string {
	t.Helper()
	root := filepath.Join(buildFolder(t), commit)
	lock, err := os.Create(root + ".lock") // a test of another checkout waits until this one has ended
	must(t, err)
	t.Cleanup(func() { must(t, errors.Join(os.RemoveAll(root), lock.Close())) })
	must(t, syscall.Flock(int(lock.Fd()), syscall.LOCK_EX))
	must(t, os.MkdirAll(root, 0o755))
	archive := filepath.Join(t.TempDir(), "source.tar")
	if output, err := exec.Command("git", "-C", "../..", "archive", "-o", archive, commit).CombinedOutput(); err != nil {
		t.Fatalf("git archive %s: %v: %sThis test needs a clone with the whole history: git fetch --unshallow", commit, err, output)
	}
	run(t, root, "tar", "-xf", archive)
	// Without -trimpath, the libraries that make build has compiled are used again.
	run(t, root, "go", append([]string{"build", "-buildvcs=false", "-o", "bin/"}, packages...)...)
	return root
}

func run(t *testing.T, dir, program string, args ...string) {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, output)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
