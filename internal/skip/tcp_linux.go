package skip

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// How long Linux repeats a segment that nothing answers, with the default of tcp_syn_retries and of tcp_retries2.
const connectTime, resendTime = 127 * time.Second, 925 * time.Second

// expireSockets ends the connections that the kernel would have given up by now. Its own timers keep the true time, which makes a
// difference only if the peer is lost. It returns until when one may be about to end.
//
// The skip waits for that, even beyond its "end". So none becomes due after that time, or new connections could prolong it forever.
func (s *Skipper) expireSockets(end int64) (ending int64, _ error) {
	stranded := map[string]stranding{}
	defer func() { s.stranded = stranded }()
	for _, n := range s.nodes {
		for _, p := range n.processes {
			err := s.eachStranded(p.id, func(name string, fd int, info *unix.TCPInfo, one stranding) {
				if one.ends == 0 && one.due <= min(s.now(), end) {
					one.ends = s.now() + int64(hasten(fd, info))
				}
				stranded[name], ending = one, max(ending, one.ends)
			})
			if errors.Is(err, os.ErrPermission) || errors.Is(err, unix.ENOSYS) { // other errors mean that the process has ended
				return 0, &StuckError{n.name, fmt.Sprintf("the timers of TCP are out of reach (%v); a container needs SYS_PTRACE", err)}
			}
		}
	}
	return ending, nil
}

// expireLater ends the stranded connections that become due after a skip, which the kernel has missed. The caller holds mu.
func (s *Skipper) expireLater() {
	next, owners, due := int64(Never), map[int]bool{}, map[string]bool{}
	for name, one := range s.stranded {
		if one.due > s.now() {
			next = min(next, one.due)
		} else if one.ends == 0 {
			owners[one.process], due[name] = true, true
		}
	}
	for pid := range owners {
		_ = s.eachStranded(pid, func(name string, fd int, info *unix.TCPInfo, one stranding) { // an error means that the process has ended
			if due[name] && one.due <= s.now() {
				one.ends = s.now() + int64(hasten(fd, info))
				s.stranded[name], due[name] = one, false
			}
		})
	}
	maps.DeleteFunc(s.stranded, func(name string, _ stranding) bool { return due[name] }) // closed, or healed
	if s.stopLater(); next != Never {
		s.stopLater = time.AfterFunc(time.Duration(next-s.now()), func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.expireLater()
		}).Stop
	}
}

// eachStranded lends out the connections of a process that Linux would give up some time.
func (s *Skipper) eachStranded(pid int, use func(name string, fd int, info *unix.TCPInfo, one stranding)) error {
	return eachSocket(pid, func(name string, fd int) {
		info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
		if err != nil || info.State == unix.BPF_TCP_LISTEN || info.State == unix.BPF_TCP_CLOSE {
			return
		}
		if silent, limit := s.timeToLive(fd, info); limit != 0 {
			name = fmt.Sprint(name, info.Bytes_acked, info.Bytes_received)
			one := cmp.Or(s.stranded[name], stranding{since: s.now() - int64(silent)})
			one.process, one.due = pid, one.since+int64(limit)
			use(name, fd, info, one)
		}
	})
}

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

// timeToLive returns for how long a socket has truly heard nothing, and after which silence Linux gives it up; 0: never.
func (s *Skipper) timeToLive(fd int, info *unix.TCPInfo) (silent, limit time.Duration) {
	option := func(level, name int) time.Duration {
		value, _ := unix.GetsockoptInt(fd, level, name) // every TCP socket has it
		return time.Duration(value)
	}
	own, idle := option(unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT)*time.Millisecond, option(unix.IPPROTO_TCP, unix.TCP_KEEPIDLE)*time.Second
	interval := option(unix.IPPROTO_TCP, unix.TCP_KEEPINTVL) * time.Second
	silent = time.Duration(min(info.Last_ack_recv, info.Last_data_recv)) * time.Millisecond
	switch fate := s.around.Fate(ends(fd)); {
	case fate == Silent && info.State == unix.BPF_TCP_SYN_SENT:
		return 0, cmp.Or(own, connectTime)
	case fate == Silent && info.Unacked > 0:
		return 0, cmp.Or(own, resendTime)
	case fate == Alive || option(unix.SOL_SOCKET, unix.SO_KEEPALIVE) == 0:
		return 0, 0
	case fate == Gone:
		return silent, idle
	case own > 0:
		return 0, max(own, idle+interval)
	}
	return 0, idle + interval*option(unix.IPPROTO_TCP, unix.TCP_KEEPCNT)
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
// can take.
func hasten(fd int, info *unix.TCPInfo) time.Duration {
	for _, option := range []int{unix.TCP_USER_TIMEOUT, unix.TCP_KEEPINTVL, unix.TCP_KEEPIDLE} {
		_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, option, 1) // every TCP socket takes it
	}
	pause := time.Duration(info.Rto) * time.Microsecond
	if info.Unacked == 0 { // it may be asking a full receiver
		pause <<= min(info.Backoff, 10)
	}
	return 3*min(pause, longestResend) + 5*time.Second
}
