package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestUnchanged(t *testing.T) {
	c := newCheckout(t, map[string]string{"same/a": "", "edited/a": "", "grown/a": "", "shrunk/a": ""})
	c.write("edited/a", "new")
	c.write("grown/b", "")
	c.git("rm", "--quiet", "shrunk/a")
	var list rareList
	for _, folder := range []string{"same", "edited", "grown", "shrunk"} {
		list = append(list, rare{name: folder, folders: []string{"same", folder}})
	}
	if got, err := unchanged(c.dir, "HEAD", list); err != nil || len(got) != 1 || got[0].name != "same" {
		t.Errorf("got %v, %v; want only same", got, err)
	}
	if got, err := unchanged(c.dir, "", list); err != nil || len(got) != 0 {
		t.Errorf("without a commit: got %v, %v; want none", got, err)
	}
	if _, err := unchanged(c.dir, "absent", list); err == nil {
		t.Error("a commit that does not exist is accepted")
	}
}

// A test whose folder has moved would never run again in CI.
func TestRareTests_NameWhatExists(t *testing.T) {
	for _, r := range rareTests() {
		for _, name := range append(r.folders, r.pkg, r.module) {
			found, _ := filepath.Glob(filepath.Join("../..", strings.TrimPrefix(name, ":(glob)")))
			if len(found) == 0 {
				t.Errorf("%s: %s: %v", r.name, name, os.ErrNotExist)
			}
		}
	}
}

func TestFullSuites_LeaveOutOnlyWhatIsOmitted(t *testing.T) {
	t.Setenv(noZoo, "")
	omitted := rareList{{pkg: "a"}, {pattern: "^TestB$"}, {module: "test/browser"}}
	left := skips{"whitewater/a": {"TestA"}, "whitewater/b": {"TestB", "TestC"}}
	suites := fullSuites(left.without(omitted).selection(), omitted)
	var names []string
	for _, s := range suites {
		names = append(names, s.name)
	}
	if want := []string{"the module", "the zoo", "the monitoring", "the dashboards"}; !slices.Equal(names, want) {
		t.Fatalf("got %q, want %q", names, want)
	}
	if got := strings.Join(suites[0].args, " "); !strings.Contains(got, "-skip ^TestB$|") || !strings.HasSuffix(got, "-run ^(TestB|TestC)$ whitewater/b") {
		t.Errorf("the module gets %s", got)
	}
	if got := strings.Join(suites[2].args, " "); !strings.Contains(got, "-skip ^TestB$|") || strings.Contains(got, "-run") {
		t.Errorf("the monitoring gets %s", got)
	}
}
