//go:build !linux

package local

import (
	"errors"
	"io"
	"os/exec"
	"syscall"
)

var errLinuxOnly = errors.New("running a cluster needs Linux, which can kill the nodes when the harness ends")

func prepare(*exec.Cmd, bool) error               { return errLinuxOnly }
func signalGroup(int, syscall.Signal) error       { return errLinuxOnly }
func asOrdinaryUser(*exec.Cmd, string) error      { return errLinuxOnly }
func signalThread(int, int, syscall.Signal) error { return errLinuxOnly }

// ProbeOrdinaryUser fails.
func ProbeOrdinaryUser() error { return errLinuxOnly }

// claimPort does nothing: no node can start here.
func claimPort(int) (io.Closer, error) { return io.NopCloser(nil), nil }
