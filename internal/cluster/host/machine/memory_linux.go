package machine

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// renewMemory gives the machine its own copies of the folders that live in memory. They begin with the host's files, so a reboot forgets
// only what the machine wrote.
func renewMemory(c Config) error {
	needs := realPaths(append(c.Needs, "/run/secrets", "/run/media")) // containers and desktops mount lasting files there
	for _, folder := range realPaths([]string{"/dev/shm", "/run", "/var/run", "/var/lock"}) {
		if strings.HasPrefix(folder, "/run/") { // it is new already
			continue
		}
		if err := renew(folder, needs, realPaths(c.Mentioned)); err != nil {
			return fmt.Errorf("give the machine its own %s: %w", folder, err)
		}
	}
	if queues := "/dev/mqueue"; exists(queues) && unix.Mount("mqueue", queues, "mqueue", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, "") != nil {
		return mountMemory(queues) // it only lists the queues, which belong to the machine anyway
	}
	return nil
}

// realPaths returns the paths that exist, absolute and without links, each once.
func realPaths(paths []string) (found []string) {
	for _, path := range paths {
		absolute, absErr := filepath.Abs(path)
		if resolved, err := filepath.EvalSymlinks(absolute); err == nil && absErr == nil {
			found = append(found, resolved)
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// renew mounts an empty file system over a folder. Those entries of the folder that contain a needed path stay the host's.
func renew(folder string, needs, mentioned []string) error {
	old, err := os.Open(folder)
	if err != nil {
		return err
	}
	defer old.Close()
	if err := mountMemory(folder); err != nil {
		return err
	}
	host := fmt.Sprintf("/proc/self/fd/%d", old.Fd())
	entries, _ := old.ReadDir(-1) // after an error, the machine gets fewer of the host's folders
	for _, e := range entries {
		from, to := host+"/"+e.Name(), filepath.Join(folder, e.Name())
		switch {
		case leadsTo(to, needs):
			err = share(from, to, e.IsDir())
		case folder != "/dev/shm" || leadsTo(to, mentioned): // other shared memory belongs to the host's processes
			err = newInheritance(mentioned).take(from, to, 1)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // the host has just removed it
			return err
		}
	}
	return nil
}

// share mounts a file or folder at a path that does not exist yet.
func share(from, to string, isDir bool) (err error) {
	if isDir {
		err = os.Mkdir(to, 0o755)
	} else {
		err = os.WriteFile(to, nil, 0o644)
	}
	if err != nil {
		return err
	}
	return bind(from, to)
}

// leadsTo reports whether an entry is one of the paths, or contains one.
func leadsTo(entry string, paths []string) bool {
	return slices.ContainsFunc(paths, func(path string) bool { return strings.HasPrefix(path+"/", entry+"/") })
}

// mountMemory mounts an empty file system that all users may write to.
func mountMemory(folder string) error {
	if err := unix.Mount("tmpfs", folder, "tmpfs", unix.MS_NOSUID|unix.MS_NODEV, ""); err != nil {
		return fmt.Errorf("mount %s: %w", folder, err)
	}
	return nil
}
