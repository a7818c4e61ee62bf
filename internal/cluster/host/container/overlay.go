package container

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
)

// mounts are what the site has mounted for one node.
type mounts struct {
	dir     string // beside the node's folder, without symbolic links
	points  []string
	work    []string          // folders of overlays that mean nothing afterwards
	changes map[string]string // the folder with the changed files of each overlay, by its mount point

	terminals string // the container's /dev/pts; "": the host allows none
}

// open makes the folder, and a file system in memory within it. Only that folder is private: a test runner in a container may walk
// those above it as another user, and pytest fails at one that it cannot read.
func (m *mounts) open(dir string) (err error) {
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(dir, "memory"), 0o700); err != nil {
		return err
	}
	if m.dir, err = filepath.EvalSymlinks(dir); err != nil {
		return err
	}
	if err := mountMemory(m.memory()); err != nil {
		return err
	}
	m.points = append(m.points, m.memory())
	m.changes = map[string]string{}
	if dir := filepath.Join(m.memory(), "pts"); os.Mkdir(dir, 0o755) == nil && mountTerminals(dir) == nil { // few servers need terminals
		m.terminals = dir
	}
	return os.Mkdir(m.processes(), 0o755)
}

// processes returns the folder for [life.showProcesses].
func (m *mounts) processes() string { return filepath.Join(m.memory(), "proc") }

func (m *mounts) memory() string { return filepath.Join(m.dir, "memory") }

// overlay returns a folder that shows the files of another, and keeps all changes to itself. They are under the name in m.dir or, if that
// file system cannot hold them, as NFS and overlays cannot, in memory.
func (m *mounts) overlay(name, lower string) (string, error) {
	point := filepath.Join(m.memory(), "merged."+name)
	info, err := os.Stat(lower)
	if err := errors.Join(err, os.Mkdir(point, 0o755)); err != nil {
		return "", err
	}
	for _, dir := range []string{m.dir, m.memory()} {
		upper, work := filepath.Join(dir, "changed."+name), filepath.Join(dir, "work."+name)
		if err := errors.Join(os.MkdirAll(upper, 0o755), os.Chmod(upper, info.Mode()), os.RemoveAll(work), os.Mkdir(work, 0o700)); err != nil {
			return "", err
		}
		if !slices.Contains(m.work, work) {
			m.work = append(m.work, work)
		}
		if err = mountOverlay(lower, upper, work, point); err == nil {
			m.points = append(m.points, point)
			m.changes[point] = upper
			return point, nil
		}
	}
	if errors.Is(err, syscall.EINVAL) || errors.Is(err, syscall.ENODEV) || errors.Is(err, syscall.EPERM) {
		err = fmt.Errorf("%w: that needs Linux 5.11 with the module overlay, and a folder that has no mounts below it", err)
	}
	return "", fmt.Errorf("mount an overlay of %s: %w", lower, err)
}

func (m *mounts) close() error {
	var errs []error
	for _, point := range slices.Backward(m.points) {
		errs = append(errs, unmount(point))
	}
	for _, work := range m.work {
		errs = append(errs, os.RemoveAll(work))
	}
	if len(m.points) > 0 {
		errs = append(errs, os.Remove(m.memory()))
	}
	m.points, m.work = nil, nil
	return errors.Join(errs...)
}
