package local

import (
	"os/exec"
	"syscall"
)

// prepare makes the kernel kill cmd when the thread that starts it ends. cmd gets a process group of its own, so that Ctrl-C
// in the terminal reaches only the harness, which then stops its children in order. A command on a machine ends with the machine instead.
func prepare(cmd *exec.Cmd, onMachine bool) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if !onMachine {
		cmd.SysProcAttr.Pdeathsig = syscall.SIGKILL
	}
	return nil
}

// signalGroup signals every process of the group that pid leads.
func signalGroup(pid int, sig syscall.Signal) error {
	return syscall.Kill(-pid, sig)
}

func signalThread(pid, tid int, sig syscall.Signal) error { return syscall.Tgkill(pid, tid, sig) }
