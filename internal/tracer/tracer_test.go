//go:build linux && amd64

package tracer

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"

	"whitewater/internal/reexec"

	"golang.org/x/sys/unix"
)

func TestMain(m *testing.M) {
	reexec.Main(Helpers(map[string]func(*Loop) Tool{"umask": func(*Loop) Tool { return &umasker{} }})...)
	os.Exit(m.Run())
}

// umasker gives the nth program the umask n.
type umasker struct {
	Idle
	Execs, Forks uint64
}

func (u *umasker) Fork(*Thread)                             { u.Forks++ }
func (u *umasker) Request(_ []byte, reply func(any, error)) { reply(u, nil) }

func (u *umasker) Exec(t *Thread) {
	u.Execs++
	if _, err := t.Syscall(unix.SYS_UMASK, u.Execs); err != nil {
		panic(err)
	}
}

func TestTracer_FollowsAScript(t *testing.T) {
	tracer, err := New()
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	cmd := exec.Command("sh", "-c", "umask; sh -c umask; trap 'echo signal' USR1; kill -USR1 $$; exit 3")
	cmd.Stdout = &out
	if err := tracer.Start(cmd, cmd.Start); err != nil {
		t.Fatal(err)
	}
	_ = cmd.Wait()
	var seen umasker
	askErr := tracer.Ask("umask", nil, &seen)
	if err := tracer.Close(); err != nil || askErr != nil {
		t.Fatal(err, askErr)
	}
	if err := tracer.Refused(); err != nil {
		t.Skip(err)
	}
	if out.String() != "0001\n0002\nsignal\n" || cmd.ProcessState.ExitCode() != 3 || seen.Forks != 1 {
		t.Errorf("printed %q, %v, %+v", &out, cmd.ProcessState, seen)
	}
}

func TestTracer_AnswersIfItInheritsABlockedSignal(t *testing.T) {
	runtime.LockOSThread() // without an unlock, the thread and its mask end with the test
	if err := unix.PthreadSigmask(unix.SIG_BLOCK, &unix.Sigset_t{Val: [16]uint64{1 << (wakeSignal - 1)}}, nil); err != nil {
		t.Fatal(err)
	}
	tracer, err := New()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("sleep", "600")
	if err := tracer.Start(cmd, cmd.Start); err != nil {
		t.Fatal(err)
	}
	defer time.AfterFunc(30*time.Second, func() { _ = tracer.process.Process.Kill() }).Stop()
	for i := 0; i < 100 && err == nil; i++ { // at first, the program's own stops wake the tracer
		err = tracer.Ask("umask", nil, nil)
	}
	_, _ = cmd.Process.Kill(), cmd.Wait()
	if err := errors.Join(err, tracer.Close()); err != nil {
		t.Fatal(err)
	}
}
