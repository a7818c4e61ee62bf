package container

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

func mountMemory(dir string, options ...string) error {
	return wrap("mount memory at "+dir, unix.Mount("tmpfs", dir, "tmpfs", unix.MS_NOSUID, strings.Join(append(options, "mode=755"), ",")))
}

// mountOverlay names the folders by descriptors, because the options cannot hold every path. With "volatile", no sync waits for the disk.
func mountOverlay(lower, upper, work, point string) error {
	options := "userxattr,volatile"
	for option, dir := range map[string]string{"lowerdir": lower, "upperdir": upper, "workdir": work} {
		file, err := os.Open(dir)
		if err != nil {
			return err
		}
		defer file.Close()
		options += fmt.Sprintf(",%s=/proc/self/fd/%d", option, file.Fd())
	}
	return unix.Mount("overlay", point, "overlay", 0, options)
}

func unmount(point string) error { return wrap("unmount "+point, unix.Unmount(point, unix.MNT_DETACH)) }

func bind(from, to string) error {
	return wrap("mount "+from, unix.Mount(from, to, "", unix.MS_BIND|unix.MS_REC, ""))
}

// forbidWrites makes one mount read-only, but not those below it.
func forbidWrites(point string) error {
	return wrap("make "+point+" read-only", unix.MountSetattr(unix.AT_FDCWD, point, 0, &unix.MountAttr{Attr_set: unix.MOUNT_ATTR_RDONLY}))
}
