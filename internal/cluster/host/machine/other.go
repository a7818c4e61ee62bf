//go:build !linux

package machine

import (
	"errors"
	"net/netip"
	"os"
	"os/exec"
)

var errLinuxOnly = errors.New("machines need Linux")

// Machine exists only on Linux.
type Machine struct{}

func Site(...string) *exec.Cmd                 { return &exec.Cmd{Err: errLinuxOnly} }
func Settle([][]string, ...netip.Addr) error   { return errLinuxOnly }
func Start(Config, *os.File) (*Machine, error) { return nil, errLinuxOnly }
func (*Machine) Init() int                     { return 0 }
func (*Machine) Do(func() error) error         { return errLinuxOnly }
func (*Machine) InNetwork(func() error) error  { return errLinuxOnly }
func (*Machine) Close()                        {}
func runInit(string) error                     { return errLinuxOnly }
func probe(Feature) error                      { return errLinuxOnly }
func try(Feature) error                        { return errLinuxOnly }
