package container

import (
	"errors"
	"slices"

	"whitewater/internal/instrument/disk"
)

// Disk implements [host.Host]. The disk has all volumes that a node can write to, and hosts that share one have one file system.
func (h *Host) Disk() (*disk.Disk, error) {
	nodeDisk, err := h.Host.Disk()
	if err != nil {
		return nil, err
	}
	s := h.storage
	s.mu.Lock()
	defer s.mu.Unlock()
	var parts []volume // a writer of the whole shares its power with the writer of a part only if it has changed that part
	for _, v := range s.mountsLocked {
		if v.outer != nil && slices.ContainsFunc(h.volumes, func(own volume) bool { return own.holds(v.Source) }) {
			parts = append(parts, v)
		}
	}
	for _, v := range append(parts, h.volumes...) {
		if v.inMemory {
			nodeDisk.InMemory(h.look().resolve(v.Target))
		} else if s.lastsLocked(v) {
			err = errors.Join(err, nodeDisk.Mount(disk.Volume{Path: v.Source, Name: v.onDisk, Overlay: v.overlay}))
		}
	}
	for _, other := range s.groupLocked(h)[1:] {
		if first := s.disks[other]; first != nil {
			nodeDisk.Join(first)
			break
		}
	}
	if s.disks == nil {
		s.disks = map[*Host]*disk.Disk{}
	}
	s.disks[h] = nodeDisk
	return nodeDisk, err
}

// lastsLocked reports whether a volume can change after the jobs have completed.
func (s *Storage) lastsLocked(v volume) bool {
	for h, other := range s.mountsLocked {
		if other.overlaps(v) && other.isWritable() && !h.job {
			return true
		}
	}
	return false
}

// groupLocked returns a host, and then all to which such volumes connect it, also through other hosts.
func (s *Storage) groupLocked(h *Host) []*Host {
	group := []*Host{h}
	for i := 0; i < len(group); i++ {
		for other, v := range s.mountsLocked {
			shared := func(own volume) bool { return own.overlaps(v) && s.lastsLocked(own) && s.lastsLocked(v) }
			if !slices.Contains(group, other) && slices.ContainsFunc(group[i].volumes, shared) {
				group = append(group, other)
			}
		}
	}
	return group
}

// SharesDisk reports whether the node mounts a volume of another that can change. A disk must then see its calls.
func (h *Host) SharesDisk() bool {
	h.storage.mu.Lock()
	defer h.storage.mu.Unlock()
	return len(h.storage.groupLocked(h)) > 1
}

// SharesFile reports whether a path of this container is in a volume that another one mounts too.
func (h *Host) SharesFile(name string, other *Host) bool {
	source := h.look().file(name)
	return slices.ContainsFunc(other.volumes, func(v volume) bool { return v.holds(source) })
}
