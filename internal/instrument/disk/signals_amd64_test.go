//go:build linux

package disk

import (
	"errors"
	"fmt"
	"os/exec"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/pkg/harness/record"
)

func TestSignals_ATracerThatHangsIsEnded(t *testing.T) {
	if t.Parallel(); testing.Short() {
		t.Skip("takes seconds")
	}
	d, _ := newDisk(t)
	interrupted, reported := make(chan struct{}), make(chan record.Difference, 8)
	d.Interrupted, d.OnDifference = interrupted, func(difference record.Difference) {
		if difference.Lasted == 0 { // a busy machine stalls the tracer
			reported <- difference
		}
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", "trap : USR1; echo $$; read line")
	_, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr, d.Start(cmd)); errors.Is(err, ErrUnsupported) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // the context has killed it
	var shell uint32
	if _, err := fmt.Fscan(out, &shell); err != nil {
		t.Fatal(err)
	}
	thread := tracerOf(shell)
	if !isOurs(thread) {
		t.Skip("needs ptrace")
	}
	if err := unix.Kill(int(thread), unix.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	close(interrupted)
	select {
	case difference := <-reported:
		if !difference.Broke {
			t.Errorf("%+v", difference)
		}
	case <-time.After(25 * time.Second):
		t.Error("the tracer still hangs", unix.Kill(int(thread), unix.SIGCONT))
	}
}
