//go:build linux

package disk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// mustWait reports whether an intercepted call would wait for a pipe, a socket or the like. Only then does Linux let a signal interrupt it.
func mustWait(n *notification) bool {
	switch n.nr {
	case unix.SYS_WRITE, unix.SYS_WRITEV, unix.SYS_PWRITEV2, unix.SYS_CONNECT:
		return waitsFor(n, 0, unix.POLLOUT)
	case unix.SYS_SENDFILE:
		return waitsFor(n, 0, unix.POLLOUT) || waitsFor(n, 1, unix.POLLIN)
	case unix.SYS_SPLICE:
		return waitsFor(n, 0, unix.POLLIN) || waitsFor(n, 2, unix.POLLOUT)
	}
	return waitsForPartner(opening(n))
}

// pointedTo returns the eight bytes at the address in an argument; 0 if they cannot be read.
func pointedTo(n *notification, arg int) uint64 {
	var word [8]byte
	_, _ = n.read(n.args[arg], word[:])
	return binary.NativeEndian.Uint64(word[:])
}

// waitsFor reports whether the descriptor in an argument blocks, and is not ready for an event of poll.
func waitsFor(n *notification, arg int, event int16) bool {
	const memoryDevices = 1 // such as /dev/null
	fd := int32(n.args[arg])
	info := tableOf(n.tid, fmt.Sprint("fdinfo/", fd))
	f := openFile{link: fmt.Sprintf("/proc/%d/fd/%d", n.tid, fd)}
	switch {
	case info.number("flags", 8)&unix.O_NONBLOCK != 0 || unix.Stat(f.link, &f.Stat_t) != nil:
		return false
	case len(info.words("eventfd-count")) > 0:
		return n.nr == unix.SYS_WRITE && pointedTo(n, 1) >= math.MaxUint64-info.number("eventfd-count", 16)
	case isRegular(&f.Stat_t) || isDirectory(&f.Stat_t) || unix.Major(f.Rdev) == memoryDevices:
		return false
	case n.nr == unix.SYS_CONNECT && uint16(pointedTo(n, 1)) == unix.AF_UNIX:
		return hasBacklog(n)
	}
	own, err := borrowFrom(n.tid, fd)
	if err != nil && f.Mode&unix.S_IFMT == unix.S_IFIFO {
		own, err = unix.Open(f.link, int(info.number("flags", 8))&unix.O_ACCMODE|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	}
	if err != nil {
		return !errors.Is(err, unix.ENXIO) && (event != unix.POLLOUT || mayBeFull(n.tid, &f)) // ENXIO: the pipe has no reader
	}
	defer closeFD(own)
	ready, _ := unix.Poll([]unix.PollFd{{Fd: int32(own), Events: event}}, 0) // a signal fails it only if nothing is ready
	return ready <= 0
}

func borrowFrom(tid uint32, fd int32) (int, error) {
	p, err := openProcess(tid)
	if err != nil {
		return 0, err
	}
	defer p.close()
	return p.borrow(uint32(fd))
}

// hasBacklog reports whether connections wait at the Unix socket that a thread connects to. poll does not tell that.
func hasBacklog(n *notification) bool {
	const connecting = "02"
	address := make([]byte, max(3, min(uint32(n.args[2]), unix.SizeofSockaddrUnix)))
	_, _ = n.read(n.args[1], address) // its start was read before
	name, _, _ := strings.Cut(strings.TrimPrefix(string(address[2:]), "\x00"), "\x00")
	for line := range strings.Lines(string(tableOf(n.tid, "net/unix"))) {
		if words := strings.Fields(line); len(words) > 7 && words[5] == connecting && strings.Contains(line, filepath.Base(name)) {
			return true
		}
	}
	return false
}

// mayBeFull stands in for poll where a sandbox forbids pidfd_getfd.
func mayBeFull(tid uint32, f *openFile) bool {
	name := make([]byte, 32)
	length, _ := unix.Getxattr(f.link, "system.sockprotoname", name) // only sockets have it
	list := map[string]string{"TCP": "tcp", "TCPv6": "tcp6", "UDP": "udp", "UDPv6": "udp6"}[unix.ByteSliceToString(name[:max(0, length)])]
	if list == "" {
		return !hasRoom(f.Ino)
	}
	for line := range strings.Lines(string(tableOf(tid, "net/"+list))) {
		if words := strings.Fields(line); len(words) > 9 && words[9] == strconv.FormatUint(f.Ino, 10) {
			const connecting, smallestBuffer = "02", 4096
			queue, _, _ := strings.Cut(words[4], ":")
			sent, _ := strconv.ParseUint(queue, 16, 64) // the kernel wrote a number
			return words[3] == connecting || sent >= smallestBuffer
		}
	}
	return false
}

// hasRoom reports whether an inode is a Unix socket with room to send.
func hasRoom(inode uint64) bool {
	const showMemory, memoryAttribute = 0x20, 5 // UDIAG_SHOW_MEMINFO, UNIX_DIAG_MEMINFO
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, unix.NETLINK_SOCK_DIAG)
	if err != nil {
		return false
	}
	defer closeFD(fd)
	request := struct {
		unix.NlMsghdr
		Family, States, Inode, Show uint32
		Cookie                      uint64
	}{Family: unix.AF_UNIX, Inode: uint32(inode), Show: showMemory, Cookie: math.MaxUint64}
	request.Len, request.Type, request.Flags = uint32(binary.Size(request)), unix.SOCK_DIAG_BY_FAMILY, unix.NLM_F_REQUEST
	var reply struct {
		unix.NlMsghdr
		_, Kind           uint8 // struct unix_diag_msg
		_                 [14]byte
		Attribute         unix.NlAttr
		_, _, Sent, Limit uint32
	}
	message, _ := binary.Append(nil, binary.NativeEndian, request) // its size is fixed
	if _, err := unix.Write(fd, message); err != nil {
		return false
	}
	message = make([]byte, binary.Size(reply))
	n, _ := unix.Read(fd, message) // too few bytes fail below
	_, err = binary.Decode(message[:max(0, n)], binary.NativeEndian, &reply)
	return err == nil && reply.Type == unix.SOCK_DIAG_BY_FAMILY && reply.Attribute.Type == memoryAttribute &&
		reply.Sent < reply.Limit && (reply.Kind != unix.SOCK_DGRAM || reply.Sent == 0) // datagrams are also limited in number
}
