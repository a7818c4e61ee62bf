package container

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/base/reexec"
)

// initProcess is process 1 of a container that has asked for an init. The main process is not its child but that of the harness, which
// therefore sees its true exit status, and traces nothing else.
type initProcess struct {
	cmd   *exec.Cmd
	input io.WriteCloser
	logs  []*os.File
}

// startInit starts it with the rights of the container's programs, because only then may they open /proc/1/fd/1.
func (h *Host) startInit(l *life) (*initProcess, error) {
	attr := &syscall.SysProcAttr{Setsid: true}
	if info, err := os.Stat(reexec.Self); !h.oneID && err == nil && info.Mode()&0o001 != 0 {
		attr.Credential = &syscall.Credential{Uid: uint32(h.user.User), Gid: uint32(h.user.Group), NoSetGroups: true}
	}
	cmd := &exec.Cmd{Path: reexec.Self, Args: []string{initName}, Env: []string{"GOMAXPROCS=1"}, Dir: "/", SysProcAttr: attr, WaitDelay: time.Second}
	stdout, outErr := h.Files().Append("stdout.log")
	stderr, errErr := h.Files().Append("stderr.log")
	cmd.Stdout, cmd.Stderr = struct{ io.Writer }{stdout}, struct{ io.Writer }{stderr} // pipes, because whoever opens a file again empties it
	input, err := cmd.StdinPipe()
	if err = errors.Join(err, outErr, errErr); err == nil {
		err = l.Do(func() error {
			if err := dropCapabilities(); err != nil {
				return err
			}
			return cmd.Start()
		})
	}
	if err != nil {
		return nil, errors.Join(wrap("start the init process", err), stdout.Close(), stderr.Close())
	}
	for fd := 1; fd <= 2; fd++ {
		_ = os.Chmod(fmt.Sprintf("/proc/%d/fd/%d", cmd.Process.Pid, fd), 0o666) // matters only to a user that opens it, which gets a clear error
	}
	return &initProcess{cmd, input, []*os.File{stdout, stderr}}, nil
}

// watch tells it which process is the main one. If that has ended, it gets no id, and ends too.
func (p *initProcess) watch(main int) {
	defer p.input.Close()
	if process, err := procfs.NewProc(main); err == nil {
		if status, err := process.NewStatus(); err == nil && len(status.NSpids) > 0 {
			_, _ = fmt.Fprintln(p.input, status.NSpids[len(status.NSpids)-1]) // fails only if it has ended, and the main process with it
		}
	}
}

func (p *initProcess) end() {
	_ = p.cmd.Process.Kill() // fails only if it has ended
	_ = p.cmd.Wait()         // reports that signal
	for _, log := range p.logs {
		_ = log.Close() // it buffers nothing
	}
}

// runInit reaps orphans and passes signals on to the main process, until that has ended.
func runInit() {
	signals := make(chan os.Signal, 32)
	signal.Notify(signals)
	signal.Ignore(syscall.SIGCHLD) // the kernel reaps from now on
	for reaped := 1; reaped > 0; {
		reaped, _ = syscall.Wait4(-1, nil, syscall.WNOHANG, nil)
	}
	var main int
	if _, err := fmt.Scan(&main); err != nil || main <= 1 {
		return
	}
	go func() {
		for s := range signals {
			if number, ok := s.(syscall.Signal); ok && number != syscall.SIGURG { // Go sends that to itself
				_ = syscall.Kill(main, number) // fails if it has ended
			}
		}
	}()
	awaitExit(main)
}
