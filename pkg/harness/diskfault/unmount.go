//go:build linux && (amd64 || arm64)

package diskfault

import (
	"slices"

	"golang.org/x/sys/unix"
)

// unmount handles umount2. The descriptors for unsynced changes would keep a mount busy, so the changes are written back first.
func unmount(s *session, n *notification) answer {
	var target unix.Statx_t
	err := unix.Statx(unix.AT_FDCWD, n.stat(noArgument, 0).link, 0, unix.STATX_MNT_ID, &target)
	if err != nil || target.Attributes&unix.STATX_ATTR_MOUNT_ROOT == 0 {
		return proceed
	}
	d := s.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.usesMount(target.Mnt_id) {
		if d.storeAll(); d.usesMount(target.Mnt_id) {
			d.differ("the disk model keeps a mount busy")
		}
	}
	return proceed
}

func (u *unsynced) usesMount(id uint64) bool {
	var links []string
	for _, f := range u.files {
		links = append(links, f.link())
	}
	for _, h := range u.held {
		links = append(links, h.link)
	}
	return slices.ContainsFunc(links, func(link string) bool {
		var st unix.Statx_t
		return unix.Statx(unix.AT_FDCWD, link, 0, unix.STATX_MNT_ID, &st) == nil && st.Mnt_id == id
	})
}
