package local

import (
	"io"
	"net"
	"strconv"
)

// claimPort keeps all other clusters from choosing a port, also while no socket is bound to it. It fails with EADDRINUSE if one has chosen it.
// Like the port, an abstract name belongs to the network namespace, and becomes free when its process ends.
func claimPort(port int) (io.Closer, error) {
	return net.ListenPacket("unixgram", "@whitewater/port/"+strconv.Itoa(port))
}
