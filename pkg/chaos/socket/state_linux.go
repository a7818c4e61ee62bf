package socket

import "golang.org/x/sys/unix"

func tcpState(fd int) (dead bool, unsent int) {
	info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
	if err != nil || info.State == unix.BPF_TCP_CLOSE {
		return true, 0
	}
	unsent, _ = unix.IoctlGetInt(fd, unix.SIOCOUTQ)
	return false, unsent
}
