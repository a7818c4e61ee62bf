package skip

import (
	"cmp"
	"fmt"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// eachSocket lends out a copy of each socket of a process.
func eachSocket(pid int, use func(name string, fd int)) error {
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return err
	}
	defer unix.Close(process)
	dir := fmt.Sprintf("/proc/%d/fd/", pid)
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		name, _ := os.Readlink(dir + e.Name()) // it may have been closed
		if !strings.HasPrefix(name, "socket:") {
			continue
		}
		number, _ := strconv.Atoi(e.Name())
		fd, copyErr := unix.PidfdGetfd(process, number, 0)
		if err = cmp.Or(err, copyErr); copyErr == nil {
			use(name, fd)
			_ = unix.Close(fd) // the program has its own
		}
	}
	return err
}

// ends returns the addresses of a TCP socket. Unlike getpeername, it also works during connect.
func ends(fd int) (local, remote netip.AddrPort) {
	var peer [unix.SizeofSockaddrInet6]byte
	size, address := uint32(len(peer)), peer[8:24]
	switch own, _ := unix.Getsockname(fd); own := own.(type) {
	case *unix.SockaddrInet4:
		local, size, address = netip.AddrPortFrom(netip.AddrFrom4(own.Addr), uint16(own.Port)), unix.SizeofSockaddrInet4, peer[4:8]
	case *unix.SockaddrInet6:
		local = netip.AddrPortFrom(netip.AddrFrom16(own.Addr).Unmap(), uint16(own.Port))
	}
	_, _, _ = unix.Syscall6(unix.SYS_GETSOCKOPT, uintptr(fd), unix.SOL_SOCKET, unix.SO_PEERNAME, uintptr(unsafe.Pointer(&peer)), uintptr(unsafe.Pointer(&size)), 0)
	host, _ := netip.AddrFromSlice(address)
	return local, netip.AddrPortFrom(host.Unmap(), uint16(peer[2])<<8|uint16(peer[3]))
}

// hasten makes the kernel give a connection up at its next timer, with the error that it would have given anyway. It returns how long that
// can take. A connection that a heal has saved then gets its own limits back.
func hasten(pid, fd int, info *unix.TCPInfo) time.Duration {
	pause := time.Duration(info.Rto) * time.Microsecond
	if info.Unacked == 0 { // it may be asking a full receiver
		pause <<= min(info.Backoff, 10)
	}
	longest, shortest := 3*min(pause, longestResend)+5*time.Second, limits{1, 1, 1}
	socket, _ := os.Readlink(fmt.Sprint("/proc/self/fd/", fd)) // it is open
	if own := swapLimits(fd, shortest); own != shortest {
		time.AfterFunc(longest, func() {
			_ = eachSocket(pid, func(name string, fd int) { // an error means that the process has ended
				if name == socket {
					swapLimits(fd, own)
				}
			})
		})
	}
	return longest
}

// limits has the values of the options in swapLimits.
type limits [3]int

func swapLimits(fd int, next limits) (old limits) {
	for i, option := range []int{unix.TCP_USER_TIMEOUT, unix.TCP_KEEPINTVL, unix.TCP_KEEPIDLE} { // every TCP socket has them
		old[i], _ = unix.GetsockoptInt(fd, unix.IPPROTO_TCP, option)
		_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, option, next[i])
	}
	return old
}
