package container

import (
	"cmp"
	"errors"
	"os"
	"regexp"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster/host"
)

// mainProcess is the process of the entrypoint.
type mainProcess struct {
	host.Process
	oneID   bool
	lowered []string // the limits that it has got only in part
}

// SignalGroup signals only the first process, which must stop the others.
func (p mainProcess) SignalGroup(sig syscall.Signal) error {
	if p.HasExited() {
		return nil
	}
	if err := syscall.Kill(p.Pid(), sig); !errors.Is(err, syscall.ESRCH) {
		return os.NewSyscallError("kill", err)
	}
	return nil
}

// Signal reads a signal as an image may name it: SIGINT, int, 2 or SIGRTMIN+3. It returns 0 for other texts.
func Signal(name string) syscall.Signal {
	const firstRealTime, last = 34, 64 // as the GNU C library counts
	name = strings.TrimPrefix(strings.ToUpper(name), "SIG")
	digits, first := name, 0
	if rest, ok := strings.CutPrefix(name, "RTMIN"); ok {
		digits, first = cmp.Or(rest, "0"), firstRealTime
	}
	if number, err := strconv.Atoi(digits); err == nil && number >= 0 && number <= last-first {
		return syscall.Signal(first + number)
	}
	return unix.SignalNum("SIG" + name)
}

// aboutIDs matches what programs say if they cannot change an owner or the user.
var aboutIDs = regexp.MustCompile(`(?i)chown|ownership|set(res|re|e)?[ug]id|[a-z]+groups|switching to|as root|"root"`)

// End adds the remedy if the process may have ended for lack of ids, or because of a limit.
func (p mainProcess) End() host.End {
	end := p.Process.End()
	if p.oneID && end.Code > 0 && aboutIDs.MatchString(end.Last) {
		end.Text += " (you have no range of ids, so the node cannot change its user: name that user with the key user, or " + ids.Remedy + ")"
	}
	if end.Code > 0 && len(p.lowered) > 0 {
		end.Text += " (" + strings.Join(p.lowered, "; ") + ")"
	}
	return end
}

// guestProcess runs beside the main process, and ends with it.
type guestProcess struct {
	host.Process
	life *life
}

// End returns after the exit of the main process, if that is the cause. The kernel reports that exit last.
func (p guestProcess) End() host.End {
	defer p.life.awaitIfEnding()
	return p.Process.End()
}
