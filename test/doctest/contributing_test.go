package doctest_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

// TestContributing compiles each Go example of CONTRIBUTING.md as the new file that its block names.
func TestContributing(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles programs")
	}
	t.Parallel()
	root, err := filepath.Abs(project)
	if err != nil {
		t.Fatal(err)
	}
	write := func(text []byte) string {
		path := filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(path, text, 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	added := map[string]string{}
	var packages []string
	for _, block := range regexp.MustCompile("(?ms)^```go\\b ?(\\S*)\n(.*?)^```$").FindAllStringSubmatch(read(t, "CONTRIBUTING.md"), -1) {
		file, source := block[1], block[2]
		if _, err := os.Stat(filepath.Join(root, file)); err == nil {
			t.Fatalf("an example must name a new file after ```go, not %q:\n%s", file, source)
		}
		added[filepath.Join(root, file)] = write([]byte(source))
		packages = append(packages, "./"+filepath.Dir(file))
	}
	if len(packages) == 0 {
		t.Fatal("CONTRIBUTING.md has no examples")
	}
	overlay, err := json.Marshal(map[string]any{"Replace": added})
	if err != nil {
		t.Fatal(err)
	}
	cmd := cmdtest.Go(t, append([]string{"build", "-overlay", write(overlay)}, packages...)...)
	cmd.Dir = root
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build %s: %v\n%s", strings.Join(packages, " "), err, output)
	}
}
