package sidechannel

import (
	"fmt"
	"io/fs"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"

	"whitewater/internal/instrument/procmaps"
)

// descriptors calls visit for each open descriptor of the processes, with its path in /proc and its target.
func descriptors(processes []int, visit func(process int, link, target string)) {
	for _, id := range processes {
		dir := fmt.Sprintf("/proc/%d/fd/", id)
		entries, _ := os.ReadDir(dir) // the process may have ended
		for _, e := range entries {
			if target, err := os.Readlink(dir + e.Name()); err == nil {
				visit(id, dir+e.Name(), target)
			}
		}
	}
}

// socketInode returns the inode in the target of a descriptor, and false if that is no socket.
func socketInode(target string) (uint32, bool) {
	number, isSocket := strings.CutPrefix(target, "socket:[")
	inode, err := strconv.ParseUint(strings.TrimSuffix(number, "]"), 10, 32)
	return uint32(inode), isSocket && err == nil
}

// use is a node's hold on a file, a FIFO or memory.
type use struct {
	node, kind, path string
	reads, writes    bool
	changed          time.Time // zero for memory
}

// openFile returns the file or FIFO behind a descriptor, and false for anything else.
func openFile(link, target string) (identity, use, bool) {
	if !strings.HasPrefix(target, "/") {
		return identity{}, use{}, false
	}
	info, err := os.Stat(link)
	access, accessErr := os.Lstat(link)
	if err != nil || accessErr != nil || !info.Mode().IsRegular() && info.Mode().Type() != fs.ModeNamedPipe {
		return identity{}, use{}, false
	}
	u := use{kind: FIFO, path: target, reads: access.Mode()&0o400 != 0, writes: access.Mode()&0o200 != 0, changed: info.ModTime()}
	if info.Mode().IsRegular() {
		u.kind = File
	}
	return identityOf(info), u, true
}

func identityOf(info fs.FileInfo) identity {
	stat := info.Sys().(*syscall.Stat_t)
	return identity{device: uint64(stat.Dev), inode: stat.Ino}
}

// sharedMemory calls visit for each shared mapping of a node.
func sharedMemory(n Node, visit func(identity, use)) {
	for _, id := range n.Processes {
		mapped, _ := procmaps.Read(id) // the process may have ended
		for _, m := range mapped {
			device := strings.HasPrefix(m.Path, "/dev/") && !strings.HasPrefix(m.Path, "/dev/shm/") && !strings.HasPrefix(m.Path, "/dev/hugepages/")
			// Each machine numbers its System V segments from 0, and all rings of asynchronous I/O may have one inode.
			if !m.Shared || device || m.Path == "/[aio]" || n.InNetwork != nil && strings.HasPrefix(m.Path, "/SYSV") {
				continue
			}
			visit(identity{name: fmt.Sprint(m.Device, " ", m.Inode, " ", m.Path)}, use{kind: Memory, path: m.Path, reads: true, writes: m.Writable})
		}
	}
}
