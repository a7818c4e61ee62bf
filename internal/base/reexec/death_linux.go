package reexec

import (
	"os/exec"

	"golang.org/x/sys/unix"
)

func deathSignal(cmd *exec.Cmd) int {
	if cmd.SysProcAttr == nil {
		return 0
	}
	return int(cmd.SysProcAttr.Pdeathsig)
}

func setDeathSignal(signal int) error {
	return unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(signal), 0, 0, 0)
}
