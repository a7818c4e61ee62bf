package dns

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"whitewater/internal/base/sleep"
)

// Zone says which names exist. Its methods are called from many goroutines.
type Zone interface {
	// Machine returns the name of the machine that has an address now; "" if none has it.
	Machine(netip.Addr) string
	// Records returns what a machine can look up now.
	Records(machine string) []Record
}

const (
	// maxOpen limits the waiting datagrams and the connections of one machine. Further ones are dropped.
	maxOpen    = 1024
	idleTime   = 8 * time.Second // of a connection
	retryPause = 10 * time.Millisecond
)

// Server answers queries. Its methods may be called from any goroutine.
type Server struct {
	zone     Zone
	socket   *net.UDPConn
	listener *net.TCPListener
	stop     context.CancelFunc
	running  sync.WaitGroup
	reading  atomic.Bool // a datagram has come, and has not been admitted yet

	mu     sync.Mutex // guards the rest
	rand   *rand.Rand
	open   map[string]int // by machine
	faults []activeFault
	hits   map[string]uint64
}

// Listen starts a server. The seed decides the order of the addresses in its answers.
func Listen(address netip.AddrPort, zone Zone, seed uint64) (*Server, error) {
	socket, err := net.ListenUDP("udp4", net.UDPAddrFromAddrPort(address))
	if err != nil {
		return nil, err
	}
	_ = socket.SetReadBuffer(4 << 20) // for bursts; the kernel grants what it allows
	listener, err := net.ListenTCP("tcp4", net.TCPAddrFromAddrPort(address))
	if err != nil {
		return nil, errors.Join(err, socket.Close())
	}
	ctx, stop := context.WithCancel(context.Background())
	s := &Server{
		zone: zone, socket: socket, listener: listener, stop: stop,
		rand: rand.New(rand.NewPCG(seed, 0)), open: map[string]int{}, hits: map[string]uint64{},
	}
	for _, serve := range []func(context.Context) error{s.serveDatagrams, s.serveConnections} {
		s.running.Go(func() {
			for !errors.Is(serve(ctx), net.ErrClosed) { // other errors pass, such as a lack of descriptors
				_ = sleep.For(ctx, retryPause)
			}
		})
	}
	return s, nil
}

// Close stops the server, and drops the queries that wait.
func (s *Server) Close() error {
	err := errors.Join(s.socket.Close(), s.listener.Close())
	s.stop()
	s.running.Wait()
	return err
}

// admit calls serve in a goroutine, unless the machine has reached maxOpen.
func (s *Server) admit(machine string, serve func()) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open[machine] == maxOpen {
		return false
	}
	s.open[machine]++
	s.running.Go(func() {
		serve()
		s.mu.Lock()
		defer s.mu.Unlock()
		s.open[machine]--
	})
	return true
}

func (s *Server) serveDatagrams(ctx context.Context) error {
	buffer := make([]byte, maxQuery)
	for {
		s.awaitDatagram()
		n, from, err := s.socket.ReadFromUDPAddrPort(buffer)
		if err != nil {
			return err
		}
		query, machine := slices.Clone(buffer[:n]), s.zone.Machine(from.Addr().Unmap())
		s.admit(machine, func() {
			if reply := s.reply(ctx, machine, query, true); reply != nil {
				_, _ = s.socket.WriteToUDPAddrPort(reply, from) // the client asks again
			}
		})
	}
}

func (s *Server) serveConnections(ctx context.Context) error {
	for {
		conn, err := s.listener.Accept()
		if err != nil {
			return err
		}
		from, _ := netip.ParseAddrPort(conn.RemoteAddr().String()) // that of TCP has this form
		if machine := s.zone.Machine(from.Addr()); !s.admit(machine, func() { s.serveConnection(ctx, machine, conn) }) {
			_ = conn.Close() // nothing was written
		}
	}
}

func (s *Server) serveConnection(ctx context.Context, machine string, conn net.Conn) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	for conn.SetReadDeadline(time.Now().Add(idleTime)) == nil {
		var size uint16
		if binary.Read(conn, binary.BigEndian, &size) != nil || size > maxQuery {
			return
		}
		query := make([]byte, size)
		if _, err := io.ReadFull(conn, query); err != nil {
			return
		}
		reply := s.reply(ctx, machine, query, false)
		if reply == nil {
			return
		}
		if _, err := conn.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(reply))), reply...)); err != nil {
			return
		}
	}
}

// reply returns the reply to a message from a machine; nil if that is no query.
func (s *Server) reply(ctx context.Context, machine string, message []byte, datagram bool) []byte {
	var query dnsmessage.Message
	if query.Unpack(message) != nil || query.Response {
		return nil
	}
	reply := dnsmessage.Message{Header: dnsmessage.Header{
		ID: query.ID, Response: true, OpCode: query.OpCode, RecursionDesired: query.RecursionDesired, RecursionAvailable: true,
	}}
	if query.OpCode != 0 || len(query.Questions) != 1 {
		reply.RCode = dnsmessage.RCodeNotImplemented
	} else {
		reply.Questions = query.Questions
		reply.Answers, reply.RCode = s.answer(ctx, machine, query.Questions[0])
	}
	if datagram {
		return pack(reply, datagramSize(query))
	}
	return pack(reply, math.MaxUint16)
}

func (s *Server) answer(ctx context.Context, machine string, q dnsmessage.Question) ([]dnsmessage.Resource, dnsmessage.RCode) {
	if code := s.disturb(ctx, machine); code != dnsmessage.RCodeSuccess {
		return nil, code
	}
	answers, exists := lookUp(q, s.zone.Records(machine))
	if !exists {
		return nil, dnsmessage.RCodeNameError
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rand.Shuffle(len(answers), func(i, j int) { answers[i], answers[j] = answers[j], answers[i] })
	return answers, dnsmessage.RCodeSuccess
}
