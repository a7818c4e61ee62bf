package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const smallSchedule = `# a comment
commit  | make always
ci      | make quickly SINCE={}
release | make deeply
change  | make seldom | pages
change  | app | + pages/*.txt
change  | app TestPages/a.md TestPages/b.md
        | pages/{}
commit  | app TestSmoke*
change  | other TestRare | +app
not quick | app
no race | lib TestSequential
`

func smallCheckout(t *testing.T) checkout {
	const head = "package p\nimport \"testing\"\n"
	return newCheckout(t, map[string]string{
		"go.mod": "module whitewater\n", scheduleFile: smallSchedule, "pages/a.md": "", "pages/b.md": "",
		"lib/p.go": "package p\nimport _ \"embed\"\n//go:embed data\nvar s string\n", "lib/data": "", "lib/notes": "",
		"app/p.go": "package p\nimport _ \"whitewater/lib\"\n",
		"app/p_test.go": head + "func TestSmoke(*testing.T) {}\nfunc TestSlow(*testing.T) {}\n" +
			`func TestPages(t *testing.T) { for _, name := range []string{"a.md", "b.md", "c.md"} { t.Run(name, func(*testing.T) {}) } }`,
		"other/p_test.go": head + "func TestQuick(*testing.T) {}\nfunc TestRare(t *testing.T) { if testing.Short() { t.Skip() } }\n" +
			`func TestSlow(t *testing.T) { t.Run("part", func(t *testing.T) { if testing.Short() { t.Skip() } }) }`,
	})
}

func TestChoose_FollowsTheChanges(t *testing.T) {
	const all = "TestSmoke TestSlow TestPages, TestQuick TestRare TestSlow"
	for changed, want := range map[string]string{
		"lib/notes":     "TestSmoke, TestQuick TestSlow",
		"lib/p_test.go": "TestSmoke, TestQuick TestSlow",
		"pages/b.md":    "TestSmoke TestPages/b.md, TestQuick TestSlow",
		"pages/new.txt": "TestSmoke TestSlow TestPages, TestQuick TestSlow",
		"other/new":     "TestSmoke, TestQuick TestRare TestSlow",
		"lib/new.go":    all,
		"lib/data":      all,
	} {
		c := smallCheckout(t)
		c.write(changed, "package p")
		p := c.planner("HEAD", "")
		inApp, _, _ := p.choose("app", []string{"TestSmoke", "TestSlow", "TestPages"})
		inOther, _, _ := p.choose("other", []string{"TestQuick", "TestRare", "TestSlow"})
		if got := strings.Join(inApp, " ") + ", " + strings.Join(inOther, " "); got != want {
			t.Errorf("after a change to %s: got %s, want %s", changed, got, want)
		}
	}
}

func TestSteps(t *testing.T) {
	c := smallCheckout(t)
	wantSteps := func(commit string, want ...string) {
		t.Helper()
		if got, _ := c.planner(commit, "").steps(commit); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	wantSteps("HEAD", "always", "quickly SINCE=HEAD")
	wantSteps("", "always", "deeply", "seldom")
	c.git("mv", "pages/a.md", "a.md")
	wantSteps("HEAD", "always", "quickly SINCE=HEAD", "seldom")
	if _, err := newPlanner(c.dir, "absent", ""); err == nil {
		t.Error("a commit that does not exist is accepted")
	}
}

// wantPasses runs the quick or the full suite as a step, and demands that just these tests pass.
func (c checkout) wantPasses(commit, file, depth, want string) {
	c.t.Helper()
	var flags []string
	if depth == quickly {
		flags = []string{"-short"}
	}
	p := c.planner(commit, file)
	suites, err := p.suites(flags, nil, true)
	results := newTally(io.Discard)
	for _, s := range suites {
		_ = s.run(flags, results) // a test may fail on purpose
	}
	if err != nil || appendLines(file, results.passLines(depth, p.rows)) != nil {
		c.t.Fatal(err)
	}
	var got []string
	for id, r := range results.counted() {
		if r.outcome == passed {
			got = append(got, folderOf(id.pkg)+"."+id.name)
		}
	}
	if slices.Sort(got); strings.Join(got, " ") != want {
		c.t.Errorf("got %s, want %s", got, want)
	}
}

func TestSuites_TheReleaseCheckRunsJustWhatCIHasLeft(t *testing.T) {
	if testing.Short() {
		t.Skip("runs go test many times")
	}
	c := smallCheckout(t)
	c.write("pages/b.md", "new")
	file := filepath.Join(t.TempDir(), "passed")
	c.wantPasses("", file, quickly, "other.TestQuick")
	c.wantPasses("HEAD", file, fully, "app.TestPages/b.md app.TestSmoke other.TestSlow/part")
	c.wantPasses("", file, fully, "app.TestPages/a.md app.TestPages/c.md app.TestSlow other.TestQuick other.TestRare")
	c.wantPasses("", file, fully, "app.TestPages") // without any subtest
}

func TestPassLines_HaveNothingOfAPackageThatHasFailed(t *testing.T) {
	results := newTally(io.Discard)
	for pkg, end := range map[string]string{"whitewater/a": "pass", "whitewater/b": "fail"} {
		results.handle(event{Action: "pass", Package: pkg, Test: "TestA"}, nil)
		results.handle(event{Action: end, Package: pkg}, nil)
	}
	if got := results.passLines(fully, nil); !slices.Equal(got, []string{"full a TestA"}) {
		t.Errorf("got %q", got)
	}
}

func TestRaceSuites(t *testing.T) {
	c := smallCheckout(t)
	if got := c.planner("HEAD", "").raceSuites(true, nil); got != nil {
		t.Errorf("without a change: %v", got)
	}
	c.write("lib/new.go", "package p")
	c.write("other/new_test.go", "package p")
	got := strings.Join(c.planner("HEAD", "").raceSuites(true, nil)[0].calls[0].args, " ")
	if !strings.HasSuffix(got, "-skip ^TestSequential$ ./other") {
		t.Errorf("got %s", got)
	}
}

// A test whose folders have moved would never run again in CI.
func TestSchedule_NamesWhatExists(t *testing.T) {
	const root = "../.."
	rows, err := readSchedule(filepath.Join(root, scheduleFile))
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows {
		names := r.packages
		if r.when == atChange {
			names = slices.Concat(names, r.details)
		}
		for _, name := range names {
			pattern := strings.NewReplacer("/...", "", "{}", "*", "+", "").Replace(name)
			if strings.HasPrefix(name, "+") && name != "+" {
				pattern += "/doc.go"
			}
			if found, _ := filepath.Glob(filepath.Join(root, pattern)); len(found) == 0 {
				t.Errorf("%s: %v", name, os.ErrNotExist)
			}
		}
		wantTests(t, root, r)
	}
}

func wantTests(t *testing.T, root string, r row) {
	var functions []string
	var source []byte
	for _, folder := range r.packages {
		files, _ := filepath.Glob(filepath.Join(root, folder, "*_test.go"))
		for _, file := range files {
			text, _ := os.ReadFile(file) // testFunctions reports it
			source = append(source, bytes.ReplaceAll(text, []byte(" "), []byte("_"))...)
		}
		found, err := testFunctions(filepath.Join(root, folder))
		if err != nil {
			t.Fatal(err)
		}
		functions = append(functions, found...)
	}
	for _, name := range r.tests {
		pattern, subtest, _ := strings.Cut(name, "/")
		hasFunction := slices.ContainsFunc(functions, func(function string) bool { return matches(pattern, function) })
		hasSubtest := bytes.Contains(source, []byte(subtest+`"`))
		if len(r.packages) > 0 && (!hasFunction || !hasSubtest) {
			t.Errorf("%s have no test %s", r.packages, name)
		}
	}
}
