//go:build linux && amd64

package clock

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestHasPlainTimers_RecognisesNodeAsALibrary(t *testing.T) {
	if _, err := exec.LookPath("gcc"); err != nil {
		t.Skip("needs gcc")
	}
	for library, want := range map[string]bool{"libnode.so.108": true, "libnodes.so.1": false} {
		dir := t.TempDir()
		build := exec.Command("sh", "-ec", `
			echo 'int start(void) { return 0; }' | gcc -shared -xc - -o "$0"
			echo 'int start(void); int main(void) { return start(); }' | gcc -xc - -L. -l:"$0" -o program`, library)
		build.Dir = dir
		if said, err := build.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, said)
		}
		program, err := os.Open(filepath.Join(dir, "program"))
		must(t, err)
		if got := hasPlainTimers(program); got != want {
			t.Errorf("with %s: got %v", library, got)
		}
		must(t, program.Close())
	}
}
