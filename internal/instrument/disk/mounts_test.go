//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The program sees one folder of the data directory at "one", and all that is above the directory at "all".
func TestLose_ThroughOtherMounts(t *testing.T) {
	t.Parallel()
	if exec.Command("unshare", "-Urm", "true").Run() != nil {
		t.Skip("needs unshare, and user namespaces")
	}
	d, dir := newDisk(t)
	seen := t.TempDir() + "/with space"
	self, err := os.Executable()
	err = errors.Join(err, os.Mkdir(dir+"/volume", 0o755), os.MkdirAll(seen+"/one", 0o755), os.Mkdir(seen+"/all", 0o755), os.Symlink(seen+"/one", seen+"/link"))
	for _, name := range []string{"/volume/old", "/volume/mapped", "/volume/stored", "/other"} {
		err = errors.Join(err, os.WriteFile(dir+name, []byte("before"), 0o644))
	}
	if err != nil {
		t.Fatal(err)
	}
	want := contents(t, dir)
	want["volume/synced"], want["volume/mapped"] = "kept", "keptre"
	cmd := exec.Command("unshare", "-Urm", "sh", "-ec", `mount --bind "$0/volume" one; mount --bind "$0/.." all; exec "$@"`, dir, self, scriptFlag,
		"append-synced one/synced kept", "append one/old lost", "append link/new lost", "append all/data/other lost", "append all/beside kept",
		"map one/mapped kept", "protect one/stored lost", "rename link/old one/renamed")
	var said strings.Builder
	cmd.Dir, cmd.Stdout = seen, &said
	if err := errors.Join(d.Start(cmd), cmd.Wait()); err != nil || strings.TrimSpace(said.String()) != "done" {
		t.Fatalf("%v: %s", err, &said)
	}
	loss := lose(t, d, KeepNothing, 0)
	if diff := cmp.Diff(want, contents(t, dir)); diff != "" || len(loss.NotObserved) > 0 {
		t.Errorf("after %+v: %s", loss, diff)
	}
	if _, err := os.Stat(dir + "/../beside"); err != nil {
		t.Errorf("a file beside the data directory: %v", err)
	}
}
