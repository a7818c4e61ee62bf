package container

import (
	"fmt"

	"golang.org/x/sys/unix"

	"whitewater/internal/system"
)

// allowed returns as much of a limit as the harness has itself. Nothing in a user namespace can raise a hard limit.
func allowed(l system.Ulimit) unix.Rlimit {
	var own unix.Rlimit
	_ = unix.Getrlimit(l.Resource, &own) // fails only for an unknown resource
	return unix.Rlimit{Cur: min(l.Soft, own.Max), Max: min(l.Hard, own.Max)}
}

// lowered describes the limits of a file that a container gets only in part.
func lowered(limits []system.Ulimit) (all []string) {
	for _, l := range limits {
		if got := allowed(l); got.Cur < l.Soft && !l.Default {
			all = append(all, fmt.Sprintf("ulimits: %s is only %d, the hard limit of your shell: raise that", l.Name, got.Cur))
		}
	}
	return all
}

func (e entry) setLimits() error {
	for _, l := range e.Limits {
		if err := unix.Setrlimit(l.Resource, new(allowed(l))); err != nil {
			return wrap("set the limit "+l.Name, err)
		}
	}
	return nil
}
