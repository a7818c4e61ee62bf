//go:build linux && amd64

package tracer

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// Disposition is what a signal does to a process.
type Disposition int

// The dispositions.
const (
	Ignored Disposition = iota // Linux discards such a signal at once, unless the process is traced
	Handled
	EndsOrPauses
)

// Disposition returns what a signal would do now.
func (t *Thread) Disposition(signal unix.Signal) Disposition {
	if signal == 0 {
		return Ignored
	}
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", t.ID)) // empty if it has ended
	listed := func(key string) bool {
		var set uint64
		_, rest, _ := strings.Cut(string(text), key)
		_, _ = fmt.Sscanf(rest, "%x", &set)
		return set&(1<<(signal-1)) != 0
	}
	switch {
	case listed("\nSigCgt:\t"):
		return Handled
	case listed("\nSigIgn:\t"), slices.Contains([]unix.Signal{unix.SIGCHLD, unix.SIGCONT, unix.SIGURG, unix.SIGWINCH}, signal):
		return Ignored
	}
	return EndsOrPauses
}
