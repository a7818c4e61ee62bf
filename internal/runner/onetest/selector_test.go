package onetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// ranUnder returns what the tests in some files print after "ran:" when one is chosen.
func ranUnder(t *testing.T, files map[string]string, s Selector, test string, words ...string) (ran []string) {
	if _, err := exec.LookPath(words[0]); err != nil || testing.Short() {
		t.Skip("slow, and needs " + words[0])
	}
	cmd := exec.CommandContext(t.Context(), words[0], words[1:]...)
	cmd.Dir = t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(cmd.Dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	cmd.Env = append(os.Environ(), s.Env(test, os.Getenv)...)
	said, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	for _, found := range regexp.MustCompile(`ran:(.*)`).FindAllSubmatch(said, -1) {
		ran = append(ran, string(found[1]))
	}
	return ran
}

func TestEnv_KeepsTheFilterOfPytest(t *testing.T) {
	files := map[string]string{"test_a.py": `import pytest
@pytest.mark.parametrize("n", ["it's 1", "it's 2"])
def test_pay(n): print("ran:" + n)
def test_pay_twice(): print("ran:twice")
def test_slow(): print("ran:slow")
`}
	s := Selector{Tests: []string{"test_a.py::test_pay[it's 1]", "test_a.py::test_pay[it's 2]", "test_a.py::test_pay_twice"}}
	if ran := ranUnder(t, files, s, s.Tests[1], "pytest", "-s", "-k", "not slow"); !slices.Equal(ran, []string{"it's 2"}) {
		t.Errorf("these have run: %q", ran)
	}
}

func TestEnv_KeepsTheFilterOfGo(t *testing.T) {
	files := map[string]string{"go.mod": "module a\n", "a_test.go": `package a
import "testing"
func TestPay(*testing.T) { println("ran:pay") }
func TestPayTwice(*testing.T) { println("ran:twice") }
func TestSlow(*testing.T) { println("ran:slow") }
`}
	s := Selector{Tests: []string{"TestPay", "TestPayTwice"}}
	for _, filter := range []string{"-run=Pay", "-skip=Slow"} {
		if ran := ranUnder(t, files, s, "TestPay", "go", "test", "-vet=off", filter); !slices.Equal(ran, []string{"pay"}) {
			t.Errorf("with %s, these have run: %q", filter, ran)
		}
	}
}

func TestPatternOf(t *testing.T) {
	pattern := regexp.MustCompile(patternOf("shop > pays (once)"))
	for name, want := range map[string]bool{"shop pays (once)": true, "a.js shop > pays (once)": true, "shop pays (once) more": false, "workshop pays (once)": false} {
		if pattern.MatchString(name) != want {
			t.Errorf("%s at %q: want %v", pattern, name, want)
		}
	}
}

func TestPatternOf_TakesTheGroupsAndTagsOfPlaywright(t *testing.T) {
	pattern := regexp.MustCompile(patternOf("shop › pays"))
	for name, want := range map[string]bool{"wide a.js shop pays": true, " a.js shop @slow pays @a @b": true, "a.js shop pays twice @a": false} {
		if pattern.MatchString(name) != want {
			t.Errorf("%s at %q: want %v", pattern, name, want)
		}
	}
}

func TestStoredEnv_ReadsTheHomeOfAContainer(t *testing.T) {
	usual := func(name string) string { return map[string]string{"HOME": "/home/app"}[name] }
	read := func(path string) []byte {
		return map[string][]byte{"/home/app/.config/go/env": []byte("GOFLAGS=-short\n")}[path]
	}
	if got := StoredEnv(usual, read); !slices.Equal(got, []string{"GOFLAGS=-short"}) {
		t.Errorf("got %q", got)
	}
}

func TestPatternOf_TakesTheQuotesOfNode(t *testing.T) {
	if pattern := patternOf("says &quot;no&quot;"); !regexp.MustCompile(pattern).MatchString(`says "no"`) {
		t.Error(pattern)
	}
}

func TestIsSelection(t *testing.T) {
	s := Selector{Tests: []string{"a", "b", "c"}}
	for ran, want := range map[string]bool{"a": true, "a b": true, "": false, "b": false, "a b c": false, "a filtered": false} {
		if s.IsSelection("a", strings.Fields(ran)) != want {
			t.Errorf("after %q: want %v", ran, want)
		}
	}
}

func TestHostEnv_HasTheStoredOptionsOfGo(t *testing.T) {
	file := filepath.Join(t.TempDir(), "env")
	t.Setenv("GOENV", file)
	t.Setenv("GOFLAGS", "")
	if err := os.WriteFile(file, []byte("GOFLAGS=-short\n"), 0o644); err != nil || !slices.Contains(HostEnv(), "GOFLAGS=-short") {
		t.Errorf("they are missing (%v)", err)
	}
}
