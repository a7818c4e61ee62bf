//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"
)

func TestLose_RemovedFilesComeBackWhole(t *testing.T) {
	t.Parallel()
	const describe = `find . ! -type d -printf '%p %y %m %n %s %U %T@ %l\n' | sort; cksum plain twin sparse many/1 many/999; du -m sparse`
	d, dir := newDisk(t)
	shell := func(start func(*exec.Cmd) error, script string) string {
		var out strings.Builder
		cmd := exec.Command("sh", "-ec", script)
		cmd.Dir, cmd.Stdout, cmd.Stderr = dir, &out, &out
		if err := errors.Join(start(cmd), cmd.Wait()); err != nil {
			t.Fatal(err, &out)
		}
		return out.String()
	}
	want := shell((*exec.Cmd).Start, fmt.Sprintf(`echo a >plain; ln plain twin; echo b >locked; chmod 0 locked; ln -s plain link; mkfifo pipe
		echo c >shared; ln shared ../outside; truncate -s 8M sparse; echo d >>sparse
		mkdir many; for i in $(seq %d); do echo $i >many/$i; done; `, maxFiles+10)+describe)
	noAttributes := unix.Setxattr(dir+"/plain", "user.a", []byte("b"), 0)
	shell(d.Start, "rm -rf ./*")
	if _, err := d.Lose(t.Context()); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, shell((*exec.Cmd).Start, describe)); diff != "" {
		t.Error(diff)
	}
	if _, err := unix.Getxattr(dir+"/twin", "user.a", nil); err != nil && noAttributes == nil {
		t.Error("the attribute:", err)
	}
}
