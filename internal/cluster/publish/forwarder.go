package publish

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"whitewater/internal/system"
)

const (
	// MaxPorts is how many ports a Forwarder opens at most.
	MaxPorts   = 1024
	errorPause = 100 * time.Millisecond // after an error of a socket, such as too many open files
)

// Dial connects to a port of a node. It is called for each connection, so it can follow a node that moves.
type Dial func(ctx context.Context, protocol, node string, port int) (net.Conn, error)

// Port is a published port that is open.
type Port struct {
	system.PublishedPort
	Address string // host:port on loopback
}

// Forwarder serves published ports.
type Forwarder struct {
	Ports []Port

	dial    Dial
	cancel  context.CancelFunc
	sockets []io.Closer
	running sync.WaitGroup
}

// Of returns the published ports of all nodes of a system.
func Of(sys *system.System) (all []system.PublishedPort, err error) {
	for _, role := range sys.Roles {
		if len(all)+role.Size()*len(role.Publish) > MaxPorts {
			return nil, fmt.Errorf("%s publishes more than %d ports: shorten its ranges", sys.Name, MaxPorts)
		}
		all = append(all, role.Published()...)
	}
	return all, nil
}

// Open opens ports in the network namespace of the caller's thread, and serves them until Close. After an error none is open.
func Open(ports []system.PublishedPort, dial Dial) (*Forwarder, error) {
	ctx, cancel := context.WithCancel(context.Background())
	f := &Forwarder{dial: dial, cancel: cancel}
	for _, p := range ports {
		address, err := f.listen(ctx, p, p.First)
		for number := p.First + 1; err != nil && number <= p.Last; number++ {
			address, err = f.listen(ctx, p, number)
		}
		if err != nil {
			return nil, errors.Join(fmt.Errorf("publish port %d of %s: %w", p.Target, p.Node, err), f.Close())
		}
		f.Ports = append(f.Ports, Port{p, address.String()})
	}
	return f, nil
}

func (f *Forwarder) listen(ctx context.Context, p system.PublishedPort, number int) (net.Addr, error) {
	loopback := net.IPv4(127, 0, 0, 1)
	if p.Protocol == "udp" {
		socket, err := net.ListenUDP("udp", &net.UDPAddr{IP: loopback, Port: number})
		if err != nil {
			return nil, err
		}
		f.sockets = append(f.sockets, socket)
		f.running.Go(func() { f.servePackets(ctx, socket, p) })
		return socket.LocalAddr(), nil
	}
	socket, err := net.ListenTCP("tcp", &net.TCPAddr{IP: loopback, Port: number})
	if err != nil {
		return nil, err
	}
	f.sockets = append(f.sockets, socket)
	f.running.Go(func() { f.serveStreams(ctx, socket, p) })
	return socket.Addr(), nil
}

// Close closes the ports and all connections. It must be called once.
func (f *Forwarder) Close() (err error) {
	f.cancel()
	for _, socket := range f.sockets {
		err = errors.Join(err, socket.Close())
	}
	f.running.Wait()
	return err
}
