//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

const savedInVain = "its changes were made durable for a umount that then failed"

// unmount handles umount2, which makes all changes durable if it works. The descriptors for unsynced changes would keep a mount busy, so
// they move to another. If one cannot, the changes must be written back before the result is known.
func unmount(s *session, n *notification) answer {
	var target unix.Statx_t
	err := unix.Statx(unix.AT_FDCWD, n.stat(noArgument, 0).link, 0, unix.STATX_MNT_ID, &target)
	if err != nil || target.Attributes&unix.STATX_ATTR_MOUNT_ROOT == 0 {
		return proceed
	}
	mounts, err := os.Open(fmt.Sprintf("/proc/%d/mountinfo", n.tid)) // now, because the program may exit right after the call
	if err != nil {
		return proceed
	}
	defer mounts.Close()
	d, id := s.disk, target.Mnt_id
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.awaitAll(); !d.usesMount(id) && !d.leftMounts[id] {
		return proceed
	}
	if d.leaveMount(id); d.usesMount(id) {
		d.blind(d.dir+"/", savedInVain) // the slash keeps it apart from other reasons
		if d.storeAll(); d.usesMount(id) {
			d.differ("the disk model keeps a mount busy")
		}
	}
	s.send(n.id, proceed)
	s.operation(n, kindSync, d.dir, identity{}).await()
	if list, err := io.ReadAll(mounts); err == nil && !strings.Contains("\n"+string(list), fmt.Sprintf("\n%d ", id)) {
		d.storeAll()
		clear(d.leftMounts)
		maps.DeleteFunc(d.blinded, func(_, why string) bool { return why == savedInVain })
	}
	return later
}

// leaveMount opens the files on a mount again, by the paths of this process. It misses those that were renamed since their last use.
func (u *unsynced) leaveMount(id uint64) {
	u.leftMounts[id] = true
	for _, f := range u.files {
		if on, _ := mountOf(f.link()); on != id {
			continue
		}
		path := f.path
		if h := u.held[f.id]; h != nil {
			path = h.link
		} else if identityAt(path) != f.id {
			continue
		}
		if reader, err := openPages(path); err == nil {
			_ = f.reader.Close() // only read
			f.reader = reader
		}
	}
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
