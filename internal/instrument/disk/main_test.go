//go:build linux && (amd64 || arm64)

package disk

import (
	"flag"
	"os"
	"testing"

	"go.uber.org/goleak"
)

// TestMain runs the test program if this test binary was started as one.
func TestMain(m *testing.M) {
	Main()
	if len(os.Args) > 1 && os.Args[1] == scriptFlag {
		runScript(os.Args[2:])
		return
	}
	if err := flag.Set("rapid.checks", "10"); err != nil { // each starts four processes
		panic(err)
	}
	goleak.VerifyTestMain(m)
}
