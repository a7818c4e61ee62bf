package ids

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"whitewater/internal/base/reexec"

	"golang.org/x/sys/unix"
)

// The names (argv[0]) under which this package runs the executable again.
const (
	awaitName    = "whitewater-await-ids"
	probeName    = "whitewater-probe-ids"
	giveBackName = "whitewater-give-back"
)

const (
	// nameVariable passes the result of Name into a namespace, where the ids look different.
	nameVariable = "WHITEWATER_IDS"
)

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: awaitName, Args: 2, Run: func(args []string) error { return awaitMaps(args[0], args[1:]) }},
		{Name: giveBackName, Args: 1, Run: func(args []string) error { return giveBack(args[0]) }},
		{Name: probeName, Run: func([]string) error { return nil }},
	}
}

// mapping is the ids of a new namespace.
type mapping struct {
	users, groups []span
	delegated     bool  // only newuidmap and newgidmap may write it
	missing       error // why it has only one id
}

// own returns what this process may map by itself: for root, every id, so that it keeps its access to the files of other users.
func own() mapping {
	m := mapping{users: []span{{0, os.Geteuid(), 1}}, groups: []span{{0, os.Getegid(), 1}}, missing: errors.New("this root has only one id")}
	if os.Geteuid() != 0 || !capable(unix.CAP_SETUID) || !capable(unix.CAP_SETGID) {
		return m
	}
	if users, groups := unchanged(read("/proc/self/uid_map")), unchanged(read("/proc/self/gid_map")); hasMany(users) && len(groups) > 0 {
		return mapping{users: users, groups: groups}
	}
	return m
}

// read returns the text of a file; "" if there is none.
func read(path string) string {
	text, _ := os.ReadFile(path)
	return string(text)
}

func capable(capability uint) bool {
	var sets [2]unix.CapUserData
	return unix.Capget(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &sets[0]) == nil && sets[0].Effective&(1<<capability) != 0
}

// widest tries a range only once, because that takes several processes. A sandbox may forbid set-uid programs such as newuidmap.
var widest = sync.OnceValue(func() mapping {
	m := own()
	if os.Geteuid() == 0 {
		return m
	}
	names := []string{strconv.Itoa(os.Geteuid())}
	if u, err := user.Current(); err == nil {
		names = append(names, u.Username)
	}
	wide := mapping{
		users: withRange(os.Geteuid(), read("/etc/subuid"), names...), groups: withRange(os.Getegid(), read("/etc/subgid"), names...), delegated: true,
	}
	if !hasMany(wide.users) || !hasMany(wide.groups) {
		m.missing = fmt.Errorf("/etc/subuid and /etc/subgid give %s no range", names[len(names)-1])
	} else if m.missing = wide.run(Command(probeName)); m.missing == nil {
		return wide
	}
	return m
})

// Missing returns why a namespace gets only one id; nil if it gets many.
func Missing() error { return widest().missing }

// Name returns a short word that differs if the ids of a namespace stand for other ids. It is the same within such a namespace.
func Name() string {
	m := widest()
	return cmp.Or(os.Getenv(nameVariable), fmt.Sprintf("%.4x", sha256.Sum256(fmt.Append(nil, m.users, m.groups))))
}

// MapOwn makes a process that starts in a new user namespace its root, without using a range.
func MapOwn(attr *syscall.SysProcAttr) { own().apply(attr) }

func (m mapping) apply(attr *syscall.SysProcAttr) {
	convert := func(spans []span) (all []syscall.SysProcIDMap) {
		for _, s := range spans {
			all = append(all, syscall.SysProcIDMap{ContainerID: s.inside, HostID: s.outside, Size: s.size})
		}
		return all
	}
	attr.UidMappings, attr.GidMappings = convert(m.users), convert(m.groups)
}

// Command returns a command for [Start] or [Run] that runs this executable, under the name args[0], in a new user namespace.
func Command(args ...string) *exec.Cmd {
	return &exec.Cmd{Path: reexec.Self, Args: args, Env: os.Environ(), SysProcAttr: &syscall.SysProcAttr{Cloneflags: unix.CLONE_NEWUSER, Setpgid: true}}
}

// Start replaces cmd.Start for a command that runs this executable in a new user namespace. That gets as many ids as the user can have.
func Start(cmd *exec.Cmd) error {
	cmd.Env = append(cmd.Env, nameVariable+"="+Name())
	return widest().start(cmd)
}

// Run is like [Start], but waits for the end. The error is what the command has printed.
func Run(cmd *exec.Cmd) error { return widest().run(cmd) }

func (m mapping) run(cmd *exec.Cmd) error {
	var said strings.Builder
	cmd.Stderr = &said
	err := m.start(cmd)
	if err == nil {
		err = cmd.Wait()
	}
	if err != nil && said.Len() > 0 {
		return errors.New(strings.TrimSpace(said.String()))
	}
	return err
}

func (m mapping) start(cmd *exec.Cmd) error {
	if !reexec.Knows(awaitName) {
		return errors.New("this program does not call scenario.Main or harnesstest.Main first")
	}
	attr := cmd.SysProcAttr
	if !m.delegated {
		m.apply(attr)
		attr.GidMappingsEnableSetgroups = m.missing == nil && read("/proc/self/setgroups") == "allow\n"
		return cmd.Start()
	}
	theirs, mapped, err := os.Pipe()
	if err != nil {
		return err
	}
	attr.UidMappings, attr.GidMappings = nil, nil
	cmd.Args = slices.Concat([]string{awaitName, strconv.Itoa(3 + len(cmd.ExtraFiles))}, cmd.Args)
	cmd.ExtraFiles = append(cmd.ExtraFiles, theirs)
	if err := errors.Join(cmd.Start(), theirs.Close()); err != nil {
		return errors.Join(err, mapped.Close())
	}
	if err = writeMap("newuidmap", cmd.Process.Pid, m.users); err == nil {
		err = writeMap("newgidmap", cmd.Process.Pid, m.groups)
	}
	if err == nil {
		_, err = mapped.WriteString("\n")
	}
	if err = errors.Join(err, mapped.Close()); err != nil {
		_ = cmd.Wait() // it ends without a word when the pipe is closed
	}
	return err
}

func writeMap(program string, pid int, spans []span) error {
	args := []string{strconv.Itoa(pid)}
	for _, s := range spans {
		args = append(args, strconv.Itoa(s.inside), strconv.Itoa(s.outside), strconv.Itoa(s.size))
	}
	switch said, err := exec.Command(program, args...).CombinedOutput(); {
	case errors.Is(err, exec.ErrNotFound):
		return fmt.Errorf("%s is not installed", program)
	case err != nil:
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(string(said)))
	}
	return nil
}

// awaitMaps waits until its ids are mapped, and then runs the executable again. It has no capabilities before that.
func awaitMaps(pipe string, args []string) error {
	fd, err := strconv.Atoi(pipe)
	if err != nil {
		return err
	}
	unix.CloseOnExec(fd)
	if n, _ := os.NewFile(uintptr(fd), "maps").Read(make([]byte, 1)); n == 0 {
		return nil // the parent knows why
	}
	return syscall.Exec(reexec.Self, args, os.Environ())
}
