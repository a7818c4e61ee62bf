package upgrade

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"golang.org/x/sync/errgroup"

	"whitewater/cmd/cmdtest"
)

// correction is a result that the last release got wrong.
type correction struct {
	then, now int // exit codes
	reason    string
}

// corrections has the only inputs for which today's harness may differ from the last release, by the name of their subtest.
func corrections() map[string]correction {
	return map[string]correction{}
}

// comparison runs the harness of the last release and today's, both in the source of that release.
type comparison struct{ source, today string }

func (c comparison) released() string { return filepath.Join(c.source, "bin") }

// TestResults gives the examples, histories and stored runs of the last release to its harness and to today's.
func TestResults(t *testing.T) {
	if !*runReleases || *onlyOlder {
		t.Skip("only with the flag -releases, and without -older: make upgrade-test")
	}
	cmdtest.UsePython(t)
	c := comparison{source: build(t, newest().commit, "./cmd/...", "./examples/orders"), today: cmdtest.Bin(t)}
	t.Run("histories", c.testHistories)
	t.Run("runs", c.testStoredRuns)
	t.Run("examples", c.testExamples)
	t.Run("hunts", c.testHunts)
}

// sideBySide runs subtests, three at a time. They mostly wait, but t.Parallel would run one for each processor.
type sideBySide struct {
	parent  *testing.T
	running errgroup.Group
}

func newSideBySide(t *testing.T) *sideBySide {
	s := &sideBySide{parent: t}
	s.running.SetLimit(3)
	return s
}

// start begins a subtest as soon as fewer than three are running.
func (s *sideBySide) start(name string, test func(t *testing.T)) {
	s.running.Go(func() error {
		s.parent.Run(name, test)
		return nil
	})
}

// wait must be called before the parent test returns.
func (s *sideBySide) wait() {
	_ = s.running.Wait() // a subtest reports its own failure
}

func (c comparison) harness(t *testing.T, bin string, args ...string) (code int, output []byte) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), filepath.Join(bin, "harness"), args...)
	cmd.Dir = c.source
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), output
}

// same runs a command with both programs, and returns today's exit code.
func (c comparison) same(t *testing.T, args ...string) int {
	t.Helper()
	then, said := c.harness(t, c.released(), args...)
	now, says := c.harness(t, c.today, args...)
	if x, listed := corrections()[strings.TrimPrefix(t.Name(), "TestResults/")]; listed && (then != x.then || now != x.now) {
		t.Errorf("the exit codes are %d and %d, want %d and %d, because %s:\n%s\n%s", then, now, x.then, x.now, x.reason, said, says)
	} else if !listed && then != now {
		t.Errorf("harness %s: the release exits with %d:\n%s\nand today's program with %d:\n%s", strings.Join(args, " "), then, said, now, says)
	}
	return now
}

// testHistories judges files that are named MODEL/NAME.
func (c comparison) testHistories(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/histories.txtar")
	must(t, err)
	script, err := txtar.ParseFile(filepath.Join(c.source, "cmd/harness/testdata/script/history.txt"))
	must(t, err)
	for _, f := range script.Files {
		archive.Files = append(archive.Files, txtar.File{Name: "cas-register/" + f.Name, Data: f.Data})
	}
	dir := t.TempDir()
	must(t, txtar.Write(archive, dir))
	subtests := newSideBySide(t)
	defer subtests.wait()
	for _, f := range archive.Files {
		subtests.start(f.Name, func(t *testing.T) {
			code := c.same(t, "check", "--model", filepath.Dir(f.Name), filepath.Join(dir, f.Name))
			if want, named := map[string]int{"sound.edn": 0, "wrong.edn": 1}[filepath.Base(f.Name)]; named {
				equal(t, "exit code", code, want)
			}
		})
	}
}

func (c comparison) testStoredRuns(t *testing.T) {
	single, _ := filepath.Glob("../../internal/runfolder/runfoldertest/runs/*.zip")
	several, _ := filepath.Glob("../../internal/judge/testdata/*.zip")
	if len(single) == 0 || len(several) == 0 {
		t.Fatal("the stored runs have moved")
	}
	subtests := newSideBySide(t)
	defer subtests.wait()
	for _, archive := range slices.Concat(single, several) {
		dir := unpack(t, archive)
		for _, folder := range runsIn(t, dir) {
			name := strings.TrimSuffix(filepath.Base(archive), ".zip") + strings.TrimPrefix(folder, dir)
			subtests.start(name, func(t *testing.T) { c.same(t, "check", folder) })
		}
	}
}

func runsIn(t *testing.T, dir string) (folders []string) {
	must(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Base(path) == "result.json" {
			folders = append(folders, filepath.Dir(path))
		}
		return err
	}))
	return folders
}

// testExamples runs each system file, and judges the release's run of it again. The scenario is mild, so that no real bug of a system
// makes two runs differ.
func (c comparison) testExamples(t *testing.T) {
	files, _ := fs.Glob(os.DirFS(c.source), "examples/*.yaml")
	mild, err := filepath.Abs("testdata/short-pause.yaml")
	must(t, err)
	subtests := newSideBySide(t)
	defer subtests.wait()
	for _, file := range append(files, "examples/python/store.yaml", "examples/orders/orders.yaml") {
		subtests.start(filepath.Base(file), func(t *testing.T) {
			out := t.TempDir()
			if c.same(t, "test", file, mild, "--seed=1", "--out", out) == 3 {
				_, why := c.harness(t, c.today, "test", file, mild)
				if regexp.MustCompile(`is not installed|ClassNotFoundException|needs machines`).Match(why) {
					t.Skipf("needs what this host lacks: %s", why)
				}
				t.Fatalf("neither program accepts it: %s", why)
			}
			c.same(t, "check", runsIn(t, out)[0])
		})
	}
}

// testHunts continues a hunt of a shipped system, and demands that each released version of such a file is still known.
func (c comparison) testHunts(t *testing.T) {
	args := []string{"hunt", "raftnode", "--nodes-bin", c.released(), "--seed=1", "--for=1s", "--parallel=1", "--dir", t.TempDir()}
	c.harness(t, c.released(), args...)
	if _, output := c.harness(t, c.today, args...); !bytes.Contains(output, []byte("continuing the hunt")) {
		t.Errorf("today's program does not continue the hunt:\n%s", output)
	}
	files, _ := filepath.Glob(filepath.Join(c.source, "examples/*.yaml"))
	for _, file := range files {
		then, err := os.ReadFile(file)
		must(t, err)
		kept, _ := filepath.Glob("../../internal/command/hunt/released/*/" + filepath.Base(file))
		if !slices.ContainsFunc(append(kept, "../../examples/"+filepath.Base(file)), func(path string) bool {
			now, err := os.ReadFile(path)
			return err == nil && withoutComments(now) == withoutComments(then)
		}) {
			t.Errorf("%s has changed since the release: keep that version in internal/command/hunt/released", filepath.Base(file))
		}
	}
}

func withoutComments(file []byte) string {
	return regexp.MustCompile(`(?m)^ *#.*\n| # .*`).ReplaceAllString(string(file), "")
}
