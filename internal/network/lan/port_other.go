//go:build !linux

package lan

import (
	"errors"
	"net/netip"
	"os"
)

var errNotLinux = errors.New("network namespaces exist only on Linux")

type port struct{ namespace *os.File }

func prepareHub() error                       { return errNotLinux }
func sysctl(_, _ string) error                { return errNotLinux }
func enter(*os.File, func() error) error      { return errNotLinux }
func plug(Subnets, int, int) (*port, error)   { return nil, errNotLinux }
func (*port) startReading(func(frame))        {}
func (*port) stopReading()                    {}
func (*port) write(frame)                     {}
func (*port) close() error                    { return nil }
func (*port) drops() uint64                   { return 0 }
func (*port) routeContainer(netip.Addr) error { return errNotLinux }
func (*port) readdress(Subnets, int) error    { return errNotLinux }
func newHubPort() (*port, error)              { return nil, errNotLinux }
func routeToSwitch([]netip.Addr) error        { return errNotLinux }

func (*port) hasFrames() bool { return false }
func hurry() error            { return errors.ErrUnsupported }
