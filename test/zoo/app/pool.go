package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// errThrottled is the status 429.
var errThrottled = errors.New("too many requests")

// link is a connection to the database that is kept between requests. Its zero value connects at the first one.
// It is made by hand, because the client of net/http would repeat requests and replace connections by itself.
type link struct {
	conn    net.Conn
	replies *bufio.Reader
}

// ask waits for the reply until the limit.
func (l *link) ask(method, path string, limit time.Duration) (string, error) {
	if l.conn == nil {
		conn, err := net.DialTimeout("tcp", "db"+databasePort, requestLimit)
		if err != nil {
			return "", err
		}
		*l = link{conn, bufio.NewReader(conn)}
	}
	_ = l.conn.SetDeadline(time.Now().Add(limit)) // the next call fails too
	_, err := fmt.Fprintf(l.conn, "%s %s HTTP/1.1\r\nHost: db\r\n\r\n", method, path)
	if err != nil {
		return "", err
	}
	return l.readReply()
}

// readReply returns io.EOF if the connection ends cleanly before the reply.
func (l *link) readReply() (string, error) {
	_, err := l.replies.Peek(1)
	if err != nil {
		return "", err
	}
	reply, err := http.ReadResponse(l.replies, nil)
	if err != nil {
		return "", err
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	switch {
	case err != nil:
		return "", err
	case reply.StatusCode == http.StatusTooManyRequests:
		return "", errThrottled
	case reply.StatusCode != http.StatusOK:
		return "", errors.New(reply.Status)
	}
	return strings.TrimSpace(string(body)), nil
}

// hasEnded reports whether the connection has been closed or reset while it was idle.
func (l *link) hasEnded() bool {
	if l.conn == nil {
		return false
	}
	_ = l.conn.SetDeadline(time.Now().Add(5 * time.Millisecond))
	_, err := l.replies.Peek(1)
	return !errors.Is(err, os.ErrDeadlineExceeded)
}

func (l *link) close() {
	if l.conn != nil {
		_ = l.conn.Close()
	}
	*l = link{}
}

// pool has the links that are free.
type pool chan *link

func newPool(size int) pool {
	p := make(pool, size)
	for range size {
		p <- &link{}
	}
	return p
}
