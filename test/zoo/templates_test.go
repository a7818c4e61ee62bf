package zoo

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestTemplates(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	program := buildProgram(t, "till")
	args := []string{"checklist", "./system.yaml", "--tests", "tests", "--faults", "lose-reply", "--first", "--parallel", "2", "--for", "4m"}
	cmd := exec.CommandContext(t.Context(), harnessPath(t), args...)
	cmd.Dir = tillFolder(t, program)
	for template, suite := range map[string]string{"a-upload": "upload", "b-renew": "renewal"} {
		dir := filepath.Join(cmd.Dir, "tests", template)
		script := "#!/bin/sh\n! " + program + " suite " + suite + " 2>&1 | grep 'got 2'\n"
		must(t, os.MkdirAll(dir, 0o755))
		must(t, os.WriteFile(filepath.Join(dir, "serial_driver_load"), []byte(script), 0o755))
	}
	compareList(t, cmd, fail("only the second template charges").saying("want 1 charge, got 2").saying("b-renew"))
}
