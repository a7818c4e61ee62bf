//go:build !linux

package container

import (
	"errors"
	"syscall"

	"whitewater/internal/system"
)

var errLinuxOnly = errors.New("images need Linux")

func mountMemory(string, ...string) error    { return errLinuxOnly }
func mountOverlay(_, _, _, _ string) error   { return errLinuxOnly }
func unmount(string) error                   { return errLinuxOnly }
func disguise(*syscall.SysProcAttr, account) {}
func (entry) enter(_, _ []string) error      { return errLinuxOnly }
func mountProcesses(string) error            { return errLinuxOnly }
func mountTerminals(string) error            { return errLinuxOnly }
func dropCapabilities() error                { return errLinuxOnly }
func awaitExit(int)                          {}
func lowered([]system.Ulimit) []string       { return nil }
func (*life) enter(func() error) error       { return errLinuxOnly }
