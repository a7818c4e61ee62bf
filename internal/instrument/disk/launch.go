//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"os"
	"os/exec"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/reexec"
	"whitewater/internal/instrument/tracer"
)

// launcherName is the name (argv[0]) under which Start runs this executable again. Main then sets the
// filter, sends its listener through a socket, and replaces itself with the program.
const launcherName = "diskfault-launcher"

// Main must be called first in the main function of every program that uses Start, and in TestMain. In a process that Start has
// launched, it does not return.
func Main() {
	reexec.Main(append(tracerHelpers(), reexec.Helper{Name: launcherName, Args: reexec.WrapperArgs, Run: launch, ExitCode: reexec.CannotRun})...)
}

// noNewRights comes with the listener if the launcher had to set no_new_privs.
const noNewRights = "no new rights"

func launch(args []string) error {
	w, err := reexec.Unwrap(args) // the filter belongs to this thread, too
	if err != nil {
		return err
	}
	unix.CloseOnExec(w.File)
	listener, err := install(filter(intercepts))
	message := "ready"
	if errors.Is(err, unix.EACCES) { // an ordinary user must first give up set-user-ID programs
		if message, err = noNewRights, unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err == nil {
			listener, err = install(filter(intercepts))
		}
	}
	if err != nil {
		return errors.Join(err, unix.Sendmsg(w.File, []byte(unsupported(err)), nil, nil, 0))
	}
	if err := unix.Sendmsg(w.File, []byte(message), unix.UnixRights(listener), nil, 0); err != nil {
		return err
	}
	return tracer.Exec(w.Path, w.Args)
}

// unsupported explains why the filter could not be set.
func unsupported(err error) string {
	why := "a sandbox around this process forbids it"
	switch {
	case errors.Is(err, unix.EINVAL):
		why = "it needs Linux 5.19 or newer with CONFIG_SECCOMP_FILTER"
	case errors.Is(err, unix.EBUSY):
		why = "this process already runs under such a filter, and Linux allows only one"
	}
	return fmt.Sprintf("seccomp with a listener: %v: %s", err, why)
}

// Start starts a program whose file operations pass through d. It replaces cmd.Start. The program's children are observed, too.
func (d *Disk) Start(cmd *exec.Cmd) error {
	if !reexec.Knows(launcherName) {
		return errors.New("start a program on a disk that can fail: diskfault.Main must be called first in the main function")
	}
	if cmd.Err != nil {
		return cmd.Err
	}
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_SEQPACKET|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return os.NewSyscallError("socketpair", err)
	}
	defer closeFD(pair[0])
	theirs := os.NewFile(uintptr(pair[1]), "launch")
	restore := reexec.Wrap(cmd, launcherName, theirs)
	err = errors.Join(cmd.Start(), theirs.Close())
	restore()
	if err != nil {
		return err
	}
	listener, message, err := receiveListener(pair[0])
	if err != nil {
		_ = cmd.Wait() // the launcher exits with the same error
		return fmt.Errorf("start %s: %w", cmd.Path, err)
	}
	d.supervise(listener, message == noNewRights)
	return nil
}

// closeFD closes a descriptor that was not written to.
func closeFD(fd int) { _ = unix.Close(fd) }

func receiveListener(socket int) (int, string, error) {
	message, rights := make([]byte, 512), make([]byte, unix.CmsgSpace(4))
	n, rightsLen, err := 0, 0, error(unix.EINTR)
	for errors.Is(err, unix.EINTR) {
		n, rightsLen, _, _, err = unix.Recvmsg(socket, message, rights, unix.MSG_CMSG_CLOEXEC)
	}
	if err != nil {
		return 0, "", os.NewSyscallError("recvmsg", err)
	}
	if rightsLen == 0 {
		return 0, "", fmt.Errorf("%w: %s", ErrUnsupported, message[:n])
	}
	messages, err := unix.ParseSocketControlMessage(rights[:rightsLen])
	if err != nil {
		return 0, "", err
	}
	fds, err := unix.ParseUnixRights(&messages[0])
	if err != nil {
		return 0, "", err
	}
	return fds[0], string(message[:n]), nil
}
