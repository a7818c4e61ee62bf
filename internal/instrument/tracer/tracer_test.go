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

	"whitewater/internal/base/reexec"

	"golang.org/x/sys/unix"
)

func TestMain(m *testing.M) {
	reexec.Main(Helpers(map[string]func(*Loop) Tool{"umask": func(*Loop) Tool { return &umasker{} }, "block": func(*Loop) Tool { return &blocker{} }})...)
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
	if err := unix.PthreadSigmask(unix.SIG_BLOCK, &unix.Sigset_t{Val: [16]uint64{1 << (WakeSignal - 1)}}, nil); err != nil {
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

func TestTracer_ThatHangsOrCrashesIsReported(t *testing.T) {
	for signal, want := range map[unix.Signal]string{unix.SIGSTOP: "did not answer", unix.SIGKILL: "has ended early"} {
		tracer, err := New()
		if err != nil {
			t.Fatal(err)
		}
		var got Difference
		tracer.OnDifference(func(d Difference) { got = d })
		if signal == unix.SIGSTOP {
			tracer.patience = 50 * time.Millisecond
		}
		if err := tracer.process.Process.Signal(signal); err != nil {
			t.Fatal(err)
		}
		tracer.Guard(nil)
		if tracer.Ask("umask", nil, nil) == nil || tracer.Close() == nil || !got.Broke || !strings.Contains(got.What, want) {
			t.Errorf("%v: %+v", signal, got)
		}
	}
}

func TestGuard_EndsATracerThatHangsInClose(t *testing.T) {
	tracer, err := New()
	if err != nil {
		t.Fatal(err)
	}
	tracer.patience = 50 * time.Millisecond
	process := tracer.process.Process
	err = errors.Join(process.Signal(unix.SIGSTOP), unix.Waitid(unix.P_PID, process.Pid, new(unix.Siginfo), unix.WSTOPPED, nil), tracer.client.Close())
	if err != nil {
		t.Fatal(err)
	}
	if tracer.Guard(nil); tracer.Close() == nil {
		t.Error("it has ended by itself")
	}
}

func TestGuard_MeasuresAStall(t *testing.T) {
	if testing.Short() {
		t.Skip("takes a second")
	}
	tracer, err := New()
	if err != nil {
		t.Fatal(err)
	}
	defer tracer.Close()
	reported := make(chan Difference, 64)
	tracer.OnDifference(func(d Difference) { reported <- d })
	go tracer.Guard(nil)
	for try := 0; try < 20; try++ { // on a busy host, Guard may not run during a stall
		err := tracer.process.Process.Signal(unix.SIGSTOP)
		<-time.After(2*pingInterval + shortestStall)
		end := time.Now()
		if err := errors.Join(err, tracer.process.Process.Signal(unix.SIGCONT)); err != nil {
			t.Fatal(err)
		}
		select {
		case d := <-reported:
			if !d.Broke && d.Slight && d.At.Before(end.Add(-shortestStall)) && d.At.Add(d.Lasted).After(end) {
				return
			}
		case <-time.After(time.Second):
		}
	}
	t.Error("no report covers a stall")
}

func TestGuard_TakesASlowStartForNoStall(t *testing.T) {
	if testing.Short() {
		t.Skip("takes a second")
	}
	tracer, err := New()
	if err != nil {
		t.Fatal(err)
	}
	defer tracer.Close()
	err = tracer.process.Process.Signal(unix.SIGSTOP)
	began := time.Now()
	tracer.OnDifference(func(d Difference) {
		if d.At.Before(began.Add(pingInterval)) { // a busy host may cause a later one
			t.Errorf("%+v", d)
		}
	})
	go tracer.Guard(nil)
	<-time.After(2*pingInterval + shortestStall)
	if err := errors.Join(err, tracer.process.Process.Signal(unix.SIGCONT)); err != nil {
		t.Fatal(err)
	}
	<-time.After(pingInterval)
}

// blocker makes each new program read its input, which never comes.
type blocker struct {
	Idle
	Blocked bool
}

func (b *blocker) Request(_ []byte, reply func(any, error)) { reply(b, nil) }

func (b *blocker) Exec(t *Thread) {
	if r, err := t.Registers(); err == nil && t.Process.Guest {
		b.Blocked = true
		_, _ = t.Syscall(unix.SYS_READ, 0, r.Rsp, 1)
	}
}

func TestTracer_AnswersWhileABorrowedThreadWaits(t *testing.T) {
	tracer, err := New()
	if err != nil {
		t.Fatal(err)
	}
	probe, cmd := exec.Command("true"), exec.Command("true")
	_, err = cmd.StdinPipe()
	if err := errors.Join(err, tracer.Start(probe, probe.Start), probe.Wait(), tracer.StartGuest(cmd, cmd.Start)); err != nil {
		t.Fatal(err)
	}
	for seen := (blocker{}); err == nil && !seen.Blocked && tracer.Refused() == nil; {
		err = tracer.Ask("block", nil, &seen)
	}
	_, _ = cmd.Process.Kill(), cmd.Wait()
	if err := errors.Join(err, tracer.Close()); err != nil {
		t.Fatal(err)
	}
}
