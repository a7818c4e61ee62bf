//go:build !linux

package maelstrom

import "os/exec"

// endWithParent does nothing here: the program ends when its standard input does. Package cluster needs Linux anyway.
func endWithParent(*exec.Cmd) {}
