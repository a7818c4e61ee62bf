//go:build !linux

package reexec

import "os/exec"

func deathSignal(*exec.Cmd) int { return 0 }
func setDeathSignal(int) error  { return nil }
