package socket

import "golang.org/x/sys/unix"

const tcpClosed = 0 // TCPS_CLOSED

func tcpState(fd int) (dead bool, unsent int) {
	info, err := unix.GetsockoptTCPConnectionInfo(fd, unix.IPPROTO_TCP, unix.TCP_CONNECTION_INFO)
	if err != nil || info.State == tcpClosed {
		return true, 0
	}
	return false, int(info.Snd_sbbytes)
}
