package publish

import (
	"context"
	"maps"
	"net"
	"net/netip"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/system"
)

const (
	maxPacket  = 1 << 16
	maxSenders = 256 // of one port; a further one replaces the one that has been silent longest
)

// sender is a client of a UDP port. It has a socket of its own, so that replies find their way back.
type sender struct {
	node net.Conn
	last time.Time
}

type senders map[netip.AddrPort]sender

// keep closes the sockets of all but the newest senders.
func (all senders) keep(most int) {
	for len(all) > most {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(all)), func(a, b netip.AddrPort) int { return all[a].last.Compare(all[b].last) })
		reset(all[oldest].node)
		delete(all, oldest)
	}
}

// servePackets drops what it cannot deliver, as any network may.
func (f *Forwarder) servePackets(ctx context.Context, socket *net.UDPConn, p system.PublishedPort) {
	known, packet := senders{}, make([]byte, maxPacket)
	defer known.keep(0)
	for ctx.Err() == nil {
		n, from, err := socket.ReadFromUDPAddrPort(packet)
		if err != nil {
			_ = sleep.For(ctx, errorPause)
			continue
		}
		node := known[from].node
		if node != nil {
			_, err = node.Write(packet[:n])
		}
		if err != nil { // the node was down, and may have moved
			reset(node)
		}
		if node == nil || err != nil {
			if node, err = f.dial(ctx, p.Protocol, p.Node, p.Target); err != nil {
				continue
			}
			f.running.Go(func() { passReplies(node, socket, from) })
			_, _ = node.Write(packet[:n])
		}
		known[from] = sender{node, time.Now()}
		known.keep(maxSenders)
	}
}

func passReplies(node net.Conn, socket *net.UDPConn, to netip.AddrPort) {
	defer reset(node)
	for packet := make([]byte, maxPacket); ; {
		n, err := node.Read(packet)
		if err != nil {
			return
		}
		_, _ = socket.WriteToUDPAddrPort(packet[:n], to)
	}
}
