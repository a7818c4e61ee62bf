package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// summary runs the tests of a small module with the real go command.
func summary(t *testing.T, tests string) (output string, ok bool) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{"go.mod": "module m\n", "m_test.go": "package m\nimport \"testing\"\n" + tests} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	var out strings.Builder
	results := newTally(&out)
	if err := (suite{dir: dir, command: []string{"test"}, calls: []call{{args: []string{"."}}}}).run(nil, results); err != nil {
		results.broken(err.Error())
	}
	ok = results.summarize()
	return out.String(), ok
}

func TestSummary(t *testing.T) {
	for name, c := range map[string]struct {
		tests string
		ok    bool
		want  []string
	}{
		"skips are counted by their program": {tests: `import "os/exec"
func TestA(t *testing.T) { t.Log("quiet") }
func TestB(t *testing.T) {
	t.Run("1", func(t *testing.T) { t.Log("quiet"); t.Skip("needs absent: install it") })
	t.Run("2", func(t *testing.T) { _, err := exec.LookPath("absent"); t.Skip(err) })
}
func TestC(t *testing.T) { t.Skip("too slow") }`, ok: true, want: []string{"1  too slow\n", "missing:\n    2  absent\n\ntests: 1 passed, 0 failed, 3 skipped\n"}},
		"a failure shows its output": {tests: `
func TestA(t *testing.T) { t.Run("1", func(t *testing.T) { t.Error("the cause") }); t.Run("2", func(t *testing.T) { t.Log("quiet") }) }
func TestB(t *testing.T) { t.Run("1", func(*testing.T) {}); t.Error("its own") }`, want: []string{"the cause", "its own", "FAIL m TestA/1\nFAIL m TestB\ntests: 2 passed, 2 failed"}},
		"a test that ends the program": {tests: `import "os"
func TestA(t *testing.T) {}
func TestB(t *testing.T) { println("last words"); os.Exit(3) }`, want: []string{"last words", "1 passed, 1 failed"}},
		"a package that does not compile": {tests: `func TestA(t *testing.T) { x() }`, want: []string{"undefined: x", "0 passed, 1 failed"}},
		"no test has run":                 {tests: `func TestA(t *testing.T) { t.Skip("needs absent") }`, want: []string{"1  absent", "0 passed, 0 failed, 1 skipped"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			output, ok := summary(t, c.tests)
			if ok != c.ok || strings.Contains(output, "quiet") {
				t.Errorf("success is %v, with:\n%s", ok, output)
			}
			for _, want := range c.want {
				if !strings.Contains(output, want) {
					t.Errorf("%q is not in:\n%s", want, output)
				}
			}
		})
	}
}

func TestRecord_ATestOfTwoSuitesCountsOnce(t *testing.T) {
	var out strings.Builder
	results := newTally(&out)
	for name, outcomes := range map[string][]outcome{"A": {passed, skipped}, "B": {skipped, passed}, "C": {failed, passed}} {
		for _, o := range outcomes {
			results.record(testID{"m", name}, result{outcome: o})
		}
	}
	if results.summarize() || !strings.HasSuffix(out.String(), "2 passed, 1 failed, 0 skipped\n") {
		t.Error(out.String())
	}
}
