package container

import (
	"os"
	"sync"
	"syscall"

	"whitewater/internal/instrument/disk"
)

// Storage is what the hosts of a system know about the volumes of each other. All must be made before one starts. The zero value has none.
type Storage struct {
	mu    sync.Mutex // guards the fields below, and is held while a volume is filled
	hosts []*Host
	disks map[*Host]*disk.Disk
	given []string // the sources of the nested volumes that have got their owner
}

func (s *Storage) add(h *Host) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hosts = append(s.hosts, h)
	s.nestLocked()
}

// mountsLocked yields each volume of each host.
func (s *Storage) mountsLocked(yield func(*Host, volume) bool) {
	for _, h := range s.hosts {
		for _, v := range h.volumes {
			if !yield(h, v) {
				return
			}
		}
	}
}

// find returns a volume with the source that an earlier service of a compose file has chosen for the same writable host path.
func (s *Storage) find(v volume, fits func(*Host, volume) bool) (volume, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for h, first := range s.mountsLocked {
		if h.System.Compose && first.hostPath == v.hostPath && first.onDisk != "" && v.onDisk != "" && fits(h, first) {
			first.Target, first.ReadOnly = v.Target, v.ReadOnly
			return first, true
		}
	}
	return v, false
}

// ownerLocked returns the host whose user gets the copy of a host path, whichever starts first. Root can use it anyway, and a writer needs
// it more than a reader.
func (s *Storage) ownerLocked(first *Host, v volume) *Host {
	best, most := first, 0
	for h, other := range s.mountsLocked {
		need := 1
		if other.isWritable() {
			need += len(other.Source) // the innermost mount
		}
		if _, holds := below(other.Source, v.Source); holds && other.hostPath != "" && h.user.User != 0 && need > most {
			best, most = h, need
		}
	}
	return best
}

// originLocked returns the folder of an image that fills a volume. Docker lets each image fill a volume that is still empty, before any
// container starts. So the host that starts first counts only if no other has more to give.
func (s *Storage) originLocked(first *Host, v volume) string {
	best := view{{Source: first.image.Root}}.file(v.Target)
	for h, other := range s.mountsLocked {
		if other.Source != v.Source {
			continue
		}
		if dir := (view{{Source: h.image.Root}}).file(other.Target); offer(dir) > offer(best) {
			best = dir
		}
	}
	return best
}

// offer ranks what a path of an image gives to a new volume.
func offer(dir string) int {
	const nothing, mode, owner, files = 0, 1, 2, 3
	var st syscall.Stat_t
	switch entries, err := os.ReadDir(dir); {
	case err != nil:
		return nothing
	case len(entries) > 0:
		return files
	case syscall.Stat(dir, &st) == nil && st.Uid != 0:
		return owner
	}
	return mode
}
