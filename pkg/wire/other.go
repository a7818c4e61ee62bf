package wire

import (
	"context"
	"net"
	"time"
)

const (
	firstByte        = 0x94 // every request begins with it: the head of an array of four values
	firstByteTimeout = 5 * time.Second
)

// Unread returns a connection that reads the bytes in "first", and then continues with conn.
func Unread(conn net.Conn, first []byte) net.Conn { return &startedConn{conn, first} }

type startedConn struct {
	net.Conn
	first []byte // not yet returned by Read
}

func (c *startedConn) Read(b []byte) (int, error) {
	if len(c.first) == 0 || len(b) == 0 {
		return c.Conn.Read(b)
	}
	n := copy(b, c.first)
	c.first = c.first[n:]
	return n, nil
}

// passOn gives the connection to ServerOptions.Other if its first byte does not begin a request. It returns true if this Server should
// serve the connection, and false if it was passed on or closed.
func (s *Server) passOn(conn *Conn) bool {
	if s.options.Other == nil {
		return true
	}
	first := make([]byte, 1)
	err := conn.socket.SetReadDeadline(time.Now().Add(firstByteTimeout))
	awake := context.AfterFunc(s.reading, func() { _ = conn.socket.Close() })
	if err == nil {
		_, err = conn.socket.Read(first)
	}
	if awake() && err == nil {
		err = conn.socket.SetReadDeadline(time.Time{})
	}
	if err != nil {
		conn.close(err)
		return false
	}
	conn.conn = Unread(conn.socket, first)
	if first[0] == firstByte {
		return true
	}
	s.options.Other(conn.conn)
	return false
}
