package maelstrom

import (
	"os/exec"
	"syscall"
)

// endWithParent makes the kernel kill cmd when the thread that starts it ends.
func endWithParent(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
