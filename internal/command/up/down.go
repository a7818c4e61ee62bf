package up

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"syscall"
	"time"

	"whitewater/internal/system"

	"golang.org/x/sys/unix"
)

// downTime is how long a cluster may take to stop before it is killed, in addition to State.Grace.
const downTime = 20 * time.Second

// Down stops the cluster in dir.
func Down(dir string, out io.Writer) error {
	s, running, err := ReadState(dir)
	if err != nil {
		return err
	}
	if !running {
		_, err := fmt.Fprintln(out, "no cluster is up")
		return errors.Join(err, removeState(dir))
	}
	if err := terminate(s.Pid, downTime+s.Grace); err != nil {
		return err
	}
	if err := removeState(dir); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "stopped; data and logs are still in %s\n", cmp.Or(s.Run, dir))
	return err
}

// terminate ends a process with SIGTERM, or with SIGKILL if that takes too long, and waits for it. Its children end with it.
func terminate(pid int, within time.Duration) error {
	fd, err := unix.PidfdOpen(pid, 0)
	if errors.Is(err, unix.ESRCH) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("open process %d: %w", pid, err)
	}
	defer unix.Close(fd) // nothing was written
	for _, sig := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
		if err := unix.PidfdSendSignal(fd, sig, nil, 0); err != nil && !errors.Is(err, unix.ESRCH) {
			return fmt.Errorf("%v to process %d: %w", sig, pid, err)
		}
		if ended, err := awaitEnd(fd, within); ended || err != nil {
			return err
		}
	}
	return fmt.Errorf("process %d is still running after SIGKILL", pid)
}

// awaitEnd waits for the process of a pidfd and reports whether it ended in time.
func awaitEnd(fd int, within time.Duration) (bool, error) {
	for deadline := time.Now().Add(within); ; {
		left := time.Until(deadline)
		if left <= 0 {
			return false, nil
		}
		n, err := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, int(left.Milliseconds())+1)
		if err != nil && !errors.Is(err, unix.EINTR) {
			return false, err
		}
		if n > 0 {
			return true, nil
		}
	}
}

// removeState removes the files that describe a running cluster.
func removeState(dir string) error {
	var errs []error
	for _, path := range []string{statePath(dir), targetsPath(dir)} {
		if err := os.Remove(path); !errors.Is(err, os.ErrNotExist) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// longestGrace returns the longest stop_grace_period of a system's nodes.
func longestGrace(sys *system.System) (longest time.Duration) {
	for _, own := range sys.Kinds() {
		if own.StopGracePeriod != nil {
			longest = max(longest, time.Duration(*own.StopGracePeriod))
		}
	}
	return longest
}
