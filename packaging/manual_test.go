package packaging_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

func runScript(t *testing.T, script string, args ...string) {
	t.Helper()
	cmd := exec.Command(script, args...)
	cmd.Dir = ".."
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", script, err, output)
	}
}

func TestManual_HasNoDeadLink(t *testing.T) {
	if testing.Short() {
		t.Skip("starts several programs for each page")
	}
	dir := t.TempDir()
	runScript(t, "packaging/manual", dir)
	code := regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
	link := regexp.MustCompile(`(?m)(?:\]\(|^\[[^]]+\]: +|(?:src|srcset|href)=")([^)"#\s]+)`)
	manual, links := os.DirFS(dir), 0
	err := fs.WalkDir(manual, ".", func(page string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(page) != ".md" {
			return err
		}
		text, err := fs.ReadFile(manual, page)
		for _, found := range link.FindAllStringSubmatch(code.ReplaceAllString(string(text), ""), -1) {
			if target := found[1]; !strings.Contains(target, ":") {
				links++
				if _, err := fs.Stat(manual, path.Join(path.Dir(page), target)); err != nil {
					t.Errorf("%s links to %s, which is not installed", page, target)
				}
			}
		}
		return err
	})
	if err != nil || links < 100 {
		t.Errorf("checked %d links: %v", links, err)
	}
}

// The installed examples show their planted bugs, away from the source.
func TestManual_ExamplesRun(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a checklist and PostgreSQL")
	}
	prefix := t.TempDir()
	runScript(t, "packaging/install", prefix, cmdtest.Bin(t))
	harness := func(t *testing.T, args ...string) string {
		cmd := exec.Command(filepath.Join(prefix, "bin/harness"), args...)
		cmd.Dir = t.TempDir()
		output, err := cmd.CombinedOutput()
		t.Logf("harness %s: %v\n%s", args[0], err, output)
		return string(output)
	}
	examples := filepath.Join(prefix, "share/doc/whitewater/examples")
	t.Run("shop", func(t *testing.T) {
		t.Parallel()
		if regexp.MustCompile(`(?m)^no +machines `).MatchString(harness(t, "doctor")) {
			t.Skip("needs user namespaces")
		}
		output := harness(t, "checklist", filepath.Join(examples, "shop/shop.yaml"), "--faults=lose-reply", "--first")
		if !strings.Contains(output, "was charged twice") {
			t.Error("the checklist missed the planted bug")
		}
	})
	t.Run("orders", func(t *testing.T) {
		t.Parallel()
		if found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/postgres"); len(found) == 0 {
			t.Skip("needs postgres: apt-get install postgresql")
		}
		if _, err := exec.LookPath("curl"); err != nil {
			t.Skip("needs curl")
		}
		scenario, err := filepath.Abs("testdata/late.yaml")
		if err != nil {
			t.Fatal(err)
		}
		for flag, want := range map[string]string{"--book-twice=false": "1 passed", "--book-twice": "orders booked twice"} {
			output := harness(t, "test", filepath.Join(examples, "orders/orders.yaml"), scenario, "--seed=1", "--arg="+flag)
			if !strings.Contains(output, want) {
				t.Errorf("with %s, the output lacks %q", flag, want)
			}
		}
	})
}
