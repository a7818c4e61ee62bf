package container

import (
	"fmt"
	"strings"
)

// WrittenFolders returns where the harness finds all files that the container writes. It fills the volumes first, so that their first
// contents do not look new later. Of an overlay, it returns only the changes.
func (h *Host) WrittenFolders() ([]string, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	all := []string{h.site.changes[h.root.Source]}
	for _, v := range h.volumes {
		if !v.isWritable() && !v.inMemory {
			continue
		}
		if err := h.fill(v, false); err != nil {
			return nil, fmt.Errorf("fill the volume %s: %w", v.Target, err)
		}
		all = append(all, h.storage.changesOf(v))
	}
	return all, nil
}

// changesOf returns the folder that gets what is written to a volume. Another host may have mounted its overlay.
func (s *Storage) changesOf(v volume) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, h := range s.hosts {
		if changes, ok := h.site.changes[v.overlay]; ok {
			return changes + strings.TrimPrefix(v.Source, v.overlay)
		}
	}
	return v.Source
}
