package container

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

func mountProcesses(dir string) error {
	return wrap("mount /proc", unix.Mount("proc", dir, "proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""))
}

// showsSelf reports whether a folder is the /proc of this process's own namespace. That of an outer one gives it several ids.
func showsSelf(proc string) bool {
	status, _ := os.ReadFile(proc + "/self/status") // any other has no such file
	return strings.Contains(string(status), fmt.Sprintf("\nNStgid:\t%d\n", os.Getpid()))
}

// mountKernel mounts /proc and /sys. What changes the kernel is read-only, because the root of a container can be that of the host.
func (e entry) mountKernel(root string) (err error) {
	switch {
	case showsSelf("/proc"):
		err = bind("/proc", root+"/proc")
	case e.Processes != "":
		err = bind(e.Processes, root+"/proc")
	default:
		err = mountProcesses(root + "/proc")
	}
	if err != nil {
		return err
	}
	for _, name := range []string{"/sys", "/proc/sys", "/proc/sysrq-trigger", "/proc/irq", "/proc/bus", "/proc/fs", "/proc/acpi", "/proc/scsi", "/proc/asound"} {
		if err = bind(name, root+name); err == nil { // those of the machine, which has its own ids there
			err = unix.MountSetattr(unix.AT_FDCWD, root+name, unix.AT_RECURSIVE, &unix.MountAttr{Attr_set: unix.MOUNT_ATTR_RDONLY})
		}
		if err != nil && !errors.Is(err, unix.ENOENT) {
			return wrap("make "+name+" read-only", err)
		}
	}
	return nil
}
