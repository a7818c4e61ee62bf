package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const unseenRoles = `  vault: {args: [vault], ports: {https: 8443}, data: false, spared: true}
  worker: {args: [worker], data: false, spared: true}
  unused: {args: [pay], ports: {http: 5000}, data: false}
`

func TestBlindSpots(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	program := buildProgram(t, "till")
	args := []string{"checklist", "./system.yaml", "--suite", program + " suite one-test-counts", "--faults", "lose-reply,partition", "--dir", "list"}
	cmd := exec.CommandContext(t.Context(), harnessPath(t), args...)
	cmd.Dir = namedFolder(t, "blind-spots")
	must(t, os.WriteFile(filepath.Join(cmd.Dir, "system.yaml"), fmt.Appendf(nil, tillSystem+unseenRoles, program), 0o644))
	compareList(t, cmd, pass("blind spots change no verdict").
		saying("\nnot covered: requests under TLS: worker → vault:8443.").
		saying("\nnote    not covered: services to which no request was seen: unused.").
		saying("does not have: partition.").
		saying(", 3 blind spots;"))
	for _, file := range []string{"junit.xml", "index.html"} {
		text, err := os.ReadFile(filepath.Join(cmd.Dir, "list", file))
		if !strings.Contains(string(text), "turn TLS off") {
			t.Errorf("%s lacks the remedy (%v)", file, err)
		}
	}
}
