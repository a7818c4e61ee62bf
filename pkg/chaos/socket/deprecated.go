package socket

import "net"

// Discard reads and drops the bytes that have arrived.
//
// Deprecated: Use [End], which also ends the stream.
func Discard(c *net.TCPConn) error { return discard(c) }
