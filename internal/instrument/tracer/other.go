//go:build !linux || !amd64

package tracer

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

func command() (*exec.Cmd, error) {
	return nil, fmt.Errorf("%w: that needs Linux on amd64, and this is %s on %s", ErrUnsupported, runtime.GOOS, runtime.GOARCH)
}

// Exec replaces this process with a program.
func Exec(path string, args []string) error {
	return fmt.Errorf("%s: %w", path, syscall.Exec(path, args, os.Environ()))
}
