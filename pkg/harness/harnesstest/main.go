package harnesstest

import (
	"context"
	"os"

	"whitewater/internal/base/reexec"
	"whitewater/internal/command/proxy"
	"whitewater/internal/runner"
)

// proxyArgument makes the test binary act as chaosproxy. It looks like a flag, so that a binary without Main rejects it and runs no tests.
const proxyArgument = "-harnesstest.proxy"

// Main must be called first in TestMain. [Run] starts the test binary again, as the proxy between the nodes, to make their machines, and to
// put a node on a disk that can fail. In such a process, Main does not return.
func Main() {
	runner.Main()
	reexec.Main(reexec.Helper{Name: proxyArgument, Second: true, Run: func(args []string) error {
		os.Exit(proxy.Run(context.Background(), args, os.Stdout, os.Stderr))
		return nil
	}})
}
