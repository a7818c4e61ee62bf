package cluster

import (
	"os/exec"
	"syscall"
)

// prepare makes the kernel kill cmd when the thread that starts it ends. cmd gets a process group of its own, so that Ctrl-C
// in the terminal reaches only the harness, which then stops its children in order.
func prepare(cmd *exec.Cmd) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	return nil
}

// signalGroup signals every process of the group that pid leads.
func signalGroup(pid int, sig syscall.Signal) error {
	return syscall.Kill(-pid, sig)
}
