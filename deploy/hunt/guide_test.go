package hunt

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// TestGuide_Workflow lints the one workflow of the guide to CI.
func TestGuide_Workflow(t *testing.T) {
	if _, err := exec.LookPath("actionlint"); err != nil {
		t.Skip("needs actionlint")
	}
	blocks := regexp.MustCompile("(?ms)^```yaml\n(.*?)^```$").FindAllStringSubmatch(read(t, "../../docs/guides/ci.md"), -1)
	if len(blocks) != 1 {
		t.Fatalf("the guide has %d blocks of YAML without a file name, want 1", len(blocks))
	}
	workflow := blocks[0][1]
	succeed(t, "actionlint", write(t, t.TempDir()+"/faults.yml", workflow, 0o644))

	wrong := strings.ReplaceAll(workflow, "matrix.shard", "matrix.part")
	if output, code := run(t, "actionlint", write(t, t.TempDir()+"/wrong.yml", wrong, 0o644)); code != 1 {
		t.Errorf("actionlint accepts a wrong workflow: %s", output)
	}
}
