package container

import (
	"errors"
	"fmt"
	"os"
	"slices"
)

// Renew makes the container a new one, as each "docker compose run" has. Only named volumes, host paths and what it shares with other
// containers keep their files. No process may run in it, and the caller must set its names again.
func (h *Host) Renew() error {
	h.endLife()
	h.Discard() // the machine has its own copy of the mounts
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.site.dropOverlay(h.root.Source); err != nil {
		return err
	}
	if _, err := h.site.overlay(rootOverlay, h.image.Root); err != nil {
		return err
	}
	if err := makeKernelFolders(h.root.Source); err != nil {
		return err
	}
	for _, v := range h.volumes {
		if !v.isAnonymous || h.storage.isShared(h, v) {
			continue
		}
		if err := errors.Join(os.RemoveAll(v.Source), h.fill(v, false)); err != nil {
			return fmt.Errorf("the volume %s: %w", v.Target, err)
		}
	}
	return h.addOwnFiles()
}

// dropOverlay unmounts one, and deletes its changes.
func (m *mounts) dropOverlay(point string) error {
	if err := unmount(point); err != nil {
		return err
	}
	m.points = slices.DeleteFunc(m.points, func(other string) bool { return other == point })
	return errors.Join(os.Remove(point), os.RemoveAll(m.changes[point]))
}

// isShared reports whether another host mounts a volume too.
func (s *Storage) isShared(own *Host, v volume) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for h, other := range s.mountsLocked {
		if h != own && other.Source == v.Source {
			return true
		}
	}
	return false
}
