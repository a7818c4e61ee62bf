package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"net"
)

// hubLink is the connection of a node or a client to the hub.
type hubLink struct {
	net.Conn
	reader
}

// joinHub connects to the hub under a name.
func joinHub(ctx context.Context, address, cluster, name string) (*hubLink, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("connect to the harness: %w", err)
	}
	link := &hubLink{conn, newReader(conn)}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // unblocks link.next
	err = link.send(newMessage(name, cluster, map[string]any{"type": typeJoin}))
	if err == nil {
		_, err = link.next() // from now on, messages to this name arrive
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("join the harness: %w", err), conn.Close())
	}
	return link, nil
}

func (l *hubLink) send(m Message) error {
	if _, err := l.Write(m.line()); err != nil {
		return fmt.Errorf("send to the harness: %w", err)
	}
	return nil
}
