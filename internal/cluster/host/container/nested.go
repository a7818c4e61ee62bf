package container

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// nestLocked lets the services of a compose file see each other's changes if one host path lies within another, as ./data/in does in ./data.
// It can be repeated when a host was added.
func (s *Storage) nestLocked() {
	var outers []mounted
	for h, v := range s.mountsLocked {
		if h.System.Compose && v.hostPath != "" {
			outers = append(outers, mounted{h, v.Target, len(v.hostPath)})
		}
	}
	slices.SortStableFunc(outers, func(a, b mounted) int { return a.depth - b.depth }) // an outer path gets its own place first
	for _, m := range outers {
		outer := m.host.volumes[slices.IndexFunc(m.host.volumes, func(v volume) bool { return v.Target == m.target && v.hostPath != "" })]
		var shown []volume
		for _, h := range s.hosts {
			for i, inner := range h.volumes {
				rest, within := below(outer.hostPath, inner.hostPath)
				switch {
				case !within || rest == "" || m.host.covers(outer, rest):
				case outer.isWritable() && !h.needsCopy(inner):
					inner.Source, inner.overlay, inner.outer = outer.Source+rest, outer.overlay, &outer
					inner.onDisk = cmp.Or(inner.onDisk, outer.onDisk+rest)
					h.volumes[i] = inner
				case outer.onDisk == "" && inner.isWritable(): // the writer keeps its copy, and the reader mounts that too
					inner.Target, inner.ReadOnly = outer.Target+rest, true
					shown = append(shown, inner)
				}
			}
		}
		all := append(m.host.volumes, shown...)
		slices.SortStableFunc(all, func(a, b volume) int { return cmp.Compare(a.Target, b.Target) })
		m.host.volumes = slices.CompactFunc(all, func(a, b volume) bool { return a.mount == b.mount })
	}
}

// mounted names a volume of a host.
type mounted struct {
	host   *Host
	target string
	depth  int // greater than that of each host path above its own
}

// covers reports whether another volume of the host hides a part of an outer one.
func (h *Host) covers(outer volume, part string) bool {
	return slices.ContainsFunc(h.volumes, func(v volume) bool {
		_, hides := below(v.Target, outer.Target+part)
		return hides && len(v.Target) > len(outer.Target)
	})
}

// needsCopy reports whether a volume is a read-only file, such as a secret, that the container's user can read only as its owner.
func (h *Host) needsCopy(v volume) bool {
	info, err := os.Stat(v.hostPath)
	return err == nil && !info.IsDir() && v.onDisk == "" && h.user.User != 0 && info.Mode()&0o004 == 0
}

// fillNestedLocked prepares a part of another volume. Docker makes a folder if it is missing.
func (h *Host) fillNestedLocked(v volume) error {
	s := h.storage
	if err := h.fillLocked(*v.outer); err != nil {
		return err
	}
	if part, _ := below(v.outer.Source, v.Source); (view{{Source: v.outer.Source}}).resolve(part) != part { // the site would follow it from its own root
		return fmt.Errorf("%s leads through a symbolic link in the volume %s: mount the link's target", v.hostPath, v.outer.hostPath)
	}
	if _, err := os.Lstat(v.Source); err == nil && slices.Contains(s.given, v.Source) {
		return nil
	}
	if err := makeFolders(v.Source); err != nil {
		return err
	}
	s.given = append(s.given, v.Source)
	owner := s.ownerLocked(h, v)
	if owner.user.User == 0 {
		return nil
	}
	whole := s.hasWriterLocked(v) && h.canCopy(v.hostPath) // in an overlay, a new owner copies the file
	return filepath.Walk(v.Source, func(name string, info fs.FileInfo, err error) error {
		if err == nil && (whole || info.IsDir()) {
			err = owner.asUser(name, info)
		}
		if errors.Is(err, fs.ErrNotExist) { // a running service has removed it
			return nil
		} else if err == nil && !whole {
			return fs.SkipAll
		}
		return err
	})
}

// hasWriterLocked reports whether a host mounts just this volume for writing.
func (s *Storage) hasWriterLocked(v volume) bool {
	for _, other := range s.mountsLocked {
		if other.Source == v.Source && other.isWritable() {
			return true
		}
	}
	return false
}

// withoutLinks resolves the symbolic links in the part of a host path that exists.
func withoutLinks(name string) string {
	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		return resolved
	}
	return filepath.Join(withoutLinks(filepath.Dir(name)), filepath.Base(name))
}
