package machine

import (
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/reexec"
	"whitewater/internal/network/lan"
)

const siteNamespaces = unix.CLONE_NEWUSER | unix.CLONE_NEWNET | unix.CLONE_NEWPID | unix.CLONE_NEWNS

// Site returns a command that runs this executable as a site. args[0] is the name by which it knows that it must call [Settle]. It has a
// process group of its own, so that Ctrl-C reaches only the caller.
func Site(args ...string) *exec.Cmd { return inNamespaces(siteNamespaces, args) }

func inNamespaces(flags uintptr, args []string) *exec.Cmd {
	// Programs send their calls to an HTTP proxy unless the address is a loopback address. None can be reached from a site.
	env := slices.DeleteFunc(os.Environ(), func(entry string) bool {
		name, _, _ := strings.Cut(strings.ToLower(entry), "=")
		return name == "http_proxy" || name == "https_proxy" || name == "all_proxy"
	})
	attr := &syscall.SysProcAttr{Cloneflags: flags, Setpgid: true}
	ids.MapOwn(attr)
	return &exec.Cmd{Path: reexec.Self, Args: args, Env: env, SysProcAttr: attr}
}

// Settle sets up a site from within: /proc shows its own processes, and the names of the nodes resolve to their addresses. "nodes" has the
// names of each node, its host name first, and "fixed" their addresses unless these are the usual ones.
func Settle(nodes [][]string, fixed ...netip.Addr) error {
	if os.Getpid() != 1 {
		return errors.New("this process was not started as a site")
	}
	// With MS_SLAVE nothing leaves the site, and file systems that the host mounts on demand still arrive.
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_SLAVE, ""); err != nil {
		return fmt.Errorf("detach the mounts: %w", err)
	}
	if err := mountProc(); err != nil {
		return err
	}
	hosts := LoopbackNames
	for i, names := range nodes {
		address := lan.Address(i)
		if i < len(fixed) {
			address = fixed[i]
		}
		hosts += fmt.Sprintf("%s %s\n", address, strings.Join(names, " "))
	}
	if own, err := os.Hostname(); err == nil && !slices.Contains(slices.Concat(nodes...), own) {
		hosts += "127.0.0.1 " + own + "\n" // for client programs, which run in the site itself
	}
	if err := cover("/etc/hosts", []byte(hosts)); err != nil {
		return err
	}
	// The C library asks nscd before it reads any file, and nscd knows only the host's names.
	if cache := "/var/run/nscd"; exists(cache) {
		if err := mountMemory(cache); err != nil {
			return err
		}
	}
	// Other sources of names cannot be reached, or answer for the host through a socket file.
	const sources = "/etc/nsswitch.conf"
	text, err := os.ReadFile(sources)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return cover(sources, regexp.MustCompile(`(?m)^hosts:.*$`).ReplaceAll(text, []byte("hosts: files")))
}

func mountProc() error {
	if err := unix.Mount("proc", "/proc", "proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""); err != nil {
		return fmt.Errorf("mount /proc: %w", err)
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// cover makes a file show another text within this mount namespace.
func cover(path string, text []byte) error {
	file, err := os.CreateTemp("", "whitewater-")
	if err != nil {
		return err
	}
	_, err = file.Write(text)
	if err = errors.Join(err, file.Chmod(0o644), file.Close()); err == nil {
		err = unix.Mount(file.Name(), path, "", unix.MS_BIND, "")
	}
	if err = errors.Join(err, os.Remove(file.Name())); err != nil {
		return fmt.Errorf("mount over %s: %w", path, err)
	}
	return nil
}
