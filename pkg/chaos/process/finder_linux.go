package process

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// Read returns the process with this PID.
func Read(pid int) (Process, error) {
	if pid <= 0 {
		return Process{}, fmt.Errorf("process %d: %w", pid, ErrNotFound)
	}
	text, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, unix.ESRCH) {
		return Process{}, fmt.Errorf("process %d: %w", pid, ErrNotFound)
	}
	if err != nil {
		return Process{}, err
	}
	return parseStat(text)
}

// Age returns how long ago p started.
func (p Process) Age() time.Duration {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_BOOTTIME, &now) // fails only for clocks that do not exist
	return time.Duration(now.Nano()) - ticks(p.Start)
}

// Finder finds the processes that open connections. It is safe for concurrent use. The zero value is usable.
type Finder struct {
	mu     sync.Mutex       // guards the fields below
	owners map[uint32]owner // the owner of each socket that the last search saw, by inode
	recent []owner          // the processes found last, newest first; most connections come from few processes
}

// owner is a process that has a socket.
type owner struct {
	Process
	fd int
}

const (
	maxRecent = 64 // processes that each search looks at first
	probes    = 8  // descriptors to try, starting at the one that the last connection used
)

// Caller returns the process that has opened the connection from client to server, two addresses of this machine. If several
// processes have the socket, it returns one of them.
func (f *Finder) Caller(client, server netip.AddrPort) (Process, error) {
	inode, err := socketInode(client, server)
	if err != nil {
		return Process{}, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	o, ok := f.owners[inode]
	if !ok {
		o, ok = f.probeLocked(inode)
	}
	if !ok {
		o, ok = f.searchLocked(inode)
	}
	if !ok {
		return Process{}, fmt.Errorf("%w: the caller at %s has closed its socket, or belongs to another user", ErrNotFound, client)
	}
	delete(f.owners, inode) // a socket opens only one connection, so this entry is not needed again
	f.recent = slices.DeleteFunc(f.recent, func(r owner) bool { return r.PID == o.PID })
	f.recent = slices.Insert(f.recent, 0, o)
	f.recent = f.recent[:min(len(f.recent), maxRecent)]
	return o.Process, nil
}

// probeLocked looks for inode at the most likely descriptors of the processes in f.recent. A process gets the lowest free descriptor. So a
// new connection usually has the same descriptor as the previous one, or one of the next few.
func (f *Finder) probeLocked(inode uint32) (owner, bool) {
	for _, r := range f.recent {
		files := filesOf(r.PID)
		for fd := r.fd; fd < r.fd+probes; fd++ {
			if found, ok := socketAt(unix.AT_FDCWD, files+strconv.Itoa(fd)); !ok || found != inode {
				continue
			}
			p, err := Read(r.PID)
			return owner{p, fd}, err == nil
		}
	}
	return owner{}, false
}

// searchLocked looks at all files of all processes, starting with f.recent. It remembers the sockets that it sees on the way, so
// that one search serves all connections that were opened before it.
func (f *Finder) searchLocked(inode uint32) (owner, bool) {
	f.owners = make(map[uint32]owner)
	looked := make(map[int]bool)
	for _, r := range f.recent {
		looked[r.PID] = true
		f.addSocketsLocked(r.PID)
		if o, ok := f.owners[inode]; ok {
			return o, true
		}
	}
	all, err := names("/proc")
	if err != nil {
		return owner{}, false
	}
	for _, name := range slices.Backward(all) { // the youngest processes are last
		pid, err := strconv.Atoi(name)
		if err != nil || looked[pid] {
			continue
		}
		f.addSocketsLocked(pid)
		if o, ok := f.owners[inode]; ok {
			return o, true
		}
	}
	return owner{}, false
}

// addSocketsLocked adds the sockets of a process, if the user may see them.
func (f *Finder) addSocketsLocked(pid int) {
	dir, err := os.Open(filesOf(pid))
	if err != nil {
		return
	}
	defer func() { _ = dir.Close() }()
	files, err := dir.Readdirnames(-1)
	if err != nil {
		return
	}
	var p Process
	for _, name := range files {
		inode, ok := socketAt(int(dir.Fd()), name)
		if !ok {
			continue
		}
		if p.PID == 0 {
			if p, err = Read(pid); err != nil {
				return
			}
		}
		fd, _ := strconv.Atoi(name) // the names are numbers
		f.owners[inode] = owner{p, fd}
	}
}

// filesOf returns the folder of the files that a process has open.
func filesOf(pid int) string { return "/proc/" + strconv.Itoa(pid) + "/fd/" }

// socketAt returns the inode of the socket that the symbolic link at path points to. ok is false if path is missing or not a socket.
func socketAt(dir int, path string) (inode uint32, ok bool) {
	var target [32]byte
	n, err := unix.Readlinkat(dir, path, target[:])
	if err != nil {
		return 0, false
	}
	return parseSocket(target[:n])
}

func names(path string) ([]string, error) {
	dir, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	all, err := dir.Readdirnames(-1)
	return all, errors.Join(err, dir.Close())
}
