package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"go.uber.org/goleak"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/instrument/disk"
)

// TestMain runs a fake program if this test binary was started under its name.
func TestMain(m *testing.M) {
	disk.Main()
	reexec.Main(machine.Helpers()...)
	switch filepath.Base(os.Args[0]) {
	case nodeProgram, mutantProgram:
		os.Exit(fakeNode(os.Args[1:]))
	case proxyProgram:
		os.Exit(fakeProxy())
	case fakeHarness:
		os.Exit(runFakeHarness(os.Args[1]))
	}
	goleak.VerifyTestMain(m)
}
