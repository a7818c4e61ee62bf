package main

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"

	"github.com/spf13/pflag"

	"whitewater/pkg/wire"
)

// The first byte of a connection selects what the upstream does. Any other byte begins a request in MessagePack-RPC.
const (
	echoService = 'e' // sends back what it receives
	sinkService = 's' // reads a number, then so many bytes, and sends the number back
)

// startUpstream answers the load at the returned address.
func startUpstream() (string, error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	go acceptAll(ln, serve)
	return ln.Addr().String(), nil
}

func acceptAll(ln net.Listener, handle func(*net.TCPConn)) {
	for {
		c, err := ln.Accept()
		if err != nil {
			return
		}
		go func() {
			handle(c.(*net.TCPConn))
			_ = c.Close()
		}()
	}
}

func serve(c *net.TCPConn) {
	var first [1]byte
	if _, err := io.ReadFull(c, first[:]); err != nil {
		return
	}
	switch first[0] {
	case echoService:
		b := make([]byte, pingBytes)
		for n, err := c.Read(b); err == nil; n, err = c.Read(b) {
			_, _ = c.Write(b[:n])
		}
	case sinkService: // it needs no half-close, which Toxiproxy does not forward
		var count [8]byte
		if _, err := io.ReadFull(c, count[:]); err != nil {
			return
		}
		b := make([]byte, 256<<10)
		for left := int(binary.BigEndian.Uint64(count[:])); left > 0; {
			n, err := c.Read(b)
			if left -= n; err != nil {
				return
			}
		}
		_, _ = c.Write(count[:])
	default:
		scanner := wire.NewScanner(io.MultiReader(bytes.NewReader(first[:]), c), wire.Limits{})
		for f, err := scanner.Next(); err == nil; f, err = scanner.Next() {
			reply := binary.BigEndian.AppendUint32([]byte{0x94, 1, 0xce}, f.ID)
			_, _ = c.Write(append(reply, 0xc0, 0xc0)) // no error, nil
		}
	}
}

// copyRole starts this program as a minimal proxy: `copy UPSTREAM --host HOST --port PORT`.
const copyRole = "copy"

func runCopy(args []string) error {
	flags := pflag.NewFlagSet(copyRole, pflag.ContinueOnError)
	host, port := flags.String("host", "", ""), flags.String("port", "", "")
	if err := flags.Parse(args); err != nil {
		return err
	}
	ln, err := net.Listen("tcp", net.JoinHostPort(*host, *port))
	if err != nil {
		return err
	}
	acceptAll(ln, func(client *net.TCPConn) {
		dialled, err := net.Dial("tcp", flags.Arg(0))
		if err != nil {
			return
		}
		server := dialled.(*net.TCPConn)
		done := make(chan struct{})
		go func() {
			_, _ = io.Copy(client, server)
			_ = client.CloseWrite()
			close(done)
		}()
		_, _ = io.Copy(server, client)
		_ = server.CloseWrite()
		<-done
		_ = server.Close()
	})
	return nil
}
