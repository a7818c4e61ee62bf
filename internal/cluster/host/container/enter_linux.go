package container

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// enter replaces this process with a program of the container. It returns only an error.
func (e entry) enter(words, env []string) error {
	runtime.LockOSThread() // the namespace and the capabilities belong to the thread
	unix.Umask(0o022)
	if signal.Ignored(unix.SIGHUP) { // by nohup; the program would inherit that, but not a handler
		signal.Notify(make(chan os.Signal, 1), unix.SIGHUP)
	}
	for e.Processes != "" && !showsSelf("/proc") && !showsSelf(e.Processes) { // if the mount fails, the harness kills this process
		time.Sleep(time.Millisecond)
	}
	if err := unix.Unshare(unix.CLONE_NEWNS); err != nil {
		return wrap("make a mount namespace", err)
	}
	for _, step := range []func() error{e.mountAll, e.changeRoot, e.connectStreams, dropCapabilities, e.changeUser, e.setLimits} {
		if err := step(); err != nil {
			return err
		}
	}
	err := syscall.Exec(words[0], words, env)
	if _, statErr := os.Stat(words[0]); statErr == nil && errors.Is(err, unix.ENOENT) {
		return fmt.Errorf("%s: the image lacks its interpreter or its C library, or it has Windows line ends", words[0])
	}
	return wrap(words[0], err)
}

func (e entry) mountAll() error {
	root := e.View[0].Source
	// Only a mount that was made in this namespace can become its root.
	if err := errors.Join(unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""), bind(root, root)); err != nil {
		return err
	}
	if err := errors.Join(e.mountKernel(root), e.mountDevices(root+"/dev")); err != nil {
		return err
	}
	for _, m := range e.View[1:] {
		if m.Target = e.View[:1].resolve(m.Target); m.Target == endless { // the site has not seen the links in /proc, /sys and /dev
			return errEndless
		}
		if _, inDevices := below("/dev", m.Target); inDevices { // the mount point that the site has made is covered
			if _, err := (view{e.View[0]}).with(m); err != nil {
				return err
			}
		}
		if err := bind(m.Source, root+m.Target); err != nil {
			return err
		}
		if m.ReadOnly {
			if err := forbidWrites(root + m.Target); err != nil {
				return err
			}
		}
	}
	if e.View[0].ReadOnly {
		return forbidWrites(root)
	}
	return nil
}

// mountDevices makes the /dev of the OCI specification. Shared memory is that of the machine, unless a volume covers it.
func (e entry) mountDevices(dev string) error {
	if err := mountMemory(dev); err != nil {
		return err
	}
	var errs []error
	for _, name := range []string{"null", "zero", "full", "random", "urandom", "tty", "shm"} {
		switch info, err := os.Stat("/dev/" + name); {
		case err != nil: // the host lacks it, too
		case info.IsDir():
			errs = append(errs, os.Mkdir(dev+"/"+name, 0o755), bind("/dev/"+name, dev+"/"+name))
		default:
			errs = append(errs, touch(dev+"/"+name), bind("/dev/"+name, dev+"/"+name))
		}
	}
	for name, target := range map[string]string{
		"fd": "/proc/self/fd", "stdin": "/proc/self/fd/0", "stdout": "/proc/self/fd/1", "stderr": "/proc/self/fd/2", "ptmx": "pts/ptmx",
		"core": "/proc/kcore",
	} {
		errs = append(errs, os.Symlink(target, dev+"/"+name))
	}
	errs = append(errs, os.Mkdir(dev+"/pts", 0o755), os.Mkdir(dev+"/mqueue", 0o755))
	if e.Terminals != "" {
		errs = append(errs, bind(e.Terminals, dev+"/pts"))
	}
	_ = unix.Mount("mqueue", dev+"/mqueue", "mqueue", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, "") // it only lists the queues
	return errors.Join(errs...)
}

func (e entry) changeRoot() error {
	if err := os.Chdir(e.View[0].Source); err != nil {
		return err
	}
	if err := unix.PivotRoot(".", "."); err != nil {
		return wrap("change the root", err)
	}
	return errors.Join(unmount("."), os.Chdir(e.Dir))
}

// dropCapabilities leaves root those that Docker leaves it. So a node cannot change its mounts or its network.
func dropCapabilities() error {
	kept := []uintptr{
		unix.CAP_AUDIT_WRITE, unix.CAP_CHOWN, unix.CAP_DAC_OVERRIDE, unix.CAP_FOWNER, unix.CAP_FSETID, unix.CAP_KILL, unix.CAP_MKNOD,
		unix.CAP_NET_BIND_SERVICE, unix.CAP_NET_RAW, unix.CAP_SETFCAP, unix.CAP_SETGID, unix.CAP_SETPCAP, unix.CAP_SETUID, unix.CAP_SYS_CHROOT,
	}
	for capability := range uintptr(64) {
		if slices.Contains(kept, capability) {
			continue
		}
		if err := unix.Prctl(unix.PR_CAPBSET_DROP, capability, 0, 0, 0); err != nil && !errors.Is(err, unix.EINVAL) { // the kernel has fewer
			return wrap("drop a capability", err)
		}
	}
	return wrap("drop the ambient capabilities", unix.Prctl(unix.PR_CAP_AMBIENT, unix.PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0))
}

func (e entry) changeUser() error {
	if e.OneID {
		return nil
	}
	a := e.Account
	for fd := 1; fd <= 2; fd++ {
		var st unix.Stat_t
		if unix.Fstat(fd, &st) == nil && st.Mode&unix.S_IFMT == unix.S_IFIFO {
			_ = unix.Fchmod(fd, 0o666) // matters only to a user that opens /dev/stdout, which then gets a clear error
		}
	}
	if err := syscall.Setgroups(a.Groups); err != nil && !errors.Is(err, unix.EPERM) { // a sandbox around the harness may forbid the call
		return wrap("set the groups", err)
	}
	return wrap(fmt.Sprintf("become %d:%d", a.User, a.Group), errors.Join(syscall.Setgid(a.Group), syscall.Setuid(a.User)))
}

// disguise makes a new process see the only id as that of an account. It keeps the capabilities that enter needs.
func disguise(attr *syscall.SysProcAttr, a account) {
	attr.Unshareflags |= unix.CLONE_NEWUSER
	attr.UidMappings = []syscall.SysProcIDMap{{ContainerID: a.User, Size: 1}}
	attr.GidMappings = []syscall.SysProcIDMap{{ContainerID: a.Group, Size: 1}}
	attr.AmbientCaps = []uintptr{unix.CAP_SYS_ADMIN, unix.CAP_SETPCAP, unix.CAP_DAC_OVERRIDE}
}
