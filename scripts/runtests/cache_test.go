package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// checkout is a git repository in a temporary folder.
type checkout struct {
	t   *testing.T
	dir string
}

func newCheckout(t *testing.T, files map[string]string) checkout {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip(err)
	}
	c := checkout{t, t.TempDir()}
	for name, text := range files {
		c.write(name, text)
	}
	c.git("init", "--quiet")
	c.git("add", ".")
	c.git("-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit", "--quiet", "--message=first")
	return c
}

func (c checkout) git(args ...string) {
	c.t.Helper()
	if _, err := output(c.dir, "git", args...); err != nil {
		c.t.Fatal(err)
	}
}

func (c checkout) planner(commit, passedFile string) planner {
	c.t.Helper()
	p, err := newPlanner(c.dir, commit, passedFile)
	if err != nil {
		c.t.Fatal(err)
	}
	return p
}

// write saves a file as if a minute ago, because go test caches no result that depends on a fresh file.
func (c checkout) write(name, text string) {
	c.t.Helper()
	path := filepath.Join(c.dir, name)
	_ = os.MkdirAll(filepath.Dir(path), 0o755) // the write reports it
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		c.t.Fatal(err)
	}
	if err := os.Chtimes(path, time.Time{}, time.Now().Add(-time.Minute)); err != nil {
		c.t.Fatal(err)
	}
}

// wantRun runs the quick suite, and demands that just these packages run instead of coming from the cache.
func (c checkout) wantRun(after string, want ...string) {
	c.t.Helper()
	var printed strings.Builder
	for _, s := range c.planner("", "").quickSuites() {
		if err := s.run(nil, newTally(&printed)); err != nil {
			c.t.Fatalf("%v\n%s", err, &printed)
		}
	}
	var ran []string
	for _, line := range regexp.MustCompile(`(?m)^ok\s+whitewater/(\w+)\s+\d`).FindAllStringSubmatch(printed.String(), -1) {
		ran = append(ran, line[1])
	}
	slices.Sort(ran)
	if !slices.Equal(ran, want) {
		c.t.Errorf("after %s, %v ran, want %v:\n%s", after, ran, want, &printed)
	}
}

func TestQuickSuites_RunWhatAChangeCanBreak(t *testing.T) {
	if testing.Short() {
		t.Skip("runs go test many times")
	}
	installed := checkout{t, t.TempDir()}
	t.Setenv("PATH", os.Getenv("PATH")+":"+installed.dir)
	const imports = "package p\nimport (\"os\"; \"testing\")\n"
	c := newCheckout(t, map[string]string{
		"go.mod": "module whitewater\n", scheduleFile: "", "page.md": "one", "scenario.yaml": "one",
		"reads/p_test.go": imports + `func TestA(*testing.T) { os.ReadFile("../page.md") }`,
		"starts/p.go":     "package p\nimport \"os/exec\"\n" + `func Start() { exec.Command("cat", "../scenario.yaml").Run() }`,
		"starts/p_test.go": "package p_test\nimport (p \"whitewater/starts\"; \"testing\")\n" +
			`func TestA(*testing.T) { p.Start() }`,
		"other/p_test.go": imports + `func TestA(*testing.T) { os.Getpid() }`,
	})
	c.wantRun("the start", "other", "reads", "starts")
	c.wantRun("no change")
	c.write("scenario.yaml", "two")
	c.wantRun("a change to a file that only a child reads", "starts")
	c.write("page.md", "three")
	c.wantRun("a change to a page", "reads", "starts")
	c.write("starts/testdata/new.go", "package main")
	c.wantRun("a new program in testdata", "starts")
	c.write("other/p_test.go", imports+`func TestB(*testing.T) { os.Getpid() }`)
	c.wantRun("a change to one package", "other")
	installed.write("server", "")
	c.wantRun("an installation", "starts")
	t.Setenv("RAPID_SEED", "another")
	c.wantRun("a change of the seed", "other", "reads", "starts")
}
