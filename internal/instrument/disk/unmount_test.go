//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os"
	"os/exec"
	"testing"
)

func TestUnmount_SavesDataOnlyIfItWorks(t *testing.T) {
	t.Parallel()
	if exec.Command("unshare", "-Urm", "true").Run() != nil {
		t.Skip("needs unshare, and user namespaces")
	}
	const refused, renamed = "if umount m <m; then exit 1; fi; ", "echo b >m/new; mv m/new m/moved; "
	for _, c := range []struct {
		script, want string
		unknown      bool
	}{
		{"umount m", "old new", false},
		{refused, "old", false},
		{"rm m/log; " + refused, "old", false},
		{refused + "umount m", "old new", false},
		{renamed + "umount m", "old new", false},
		{renamed + refused, "old new", true},
		{renamed + refused + "umount m", "old new", false},
	} {
		d, dir := newDisk(t)
		cmd := exec.Command("unshare", "-Urm", "sh", "-ec", `mkdir m; mount --bind "$0" m; printf ' new' >>m/log; `+c.script, dir)
		cmd.Dir = t.TempDir()
		if err := errors.Join(os.WriteFile(dir+"/log", []byte("old"), 0o644), d.Start(cmd), cmd.Wait()); err != nil {
			t.Fatal(c.script, err)
		}
		loss := lose(t, d, KeepNothing, 0)
		if got := contents(t, dir)["log"]; got != c.want || (len(loss.NotObserved) > 0) != c.unknown {
			t.Errorf("%s: the log has %q after %+v", c.script, got, loss)
		}
	}
}
