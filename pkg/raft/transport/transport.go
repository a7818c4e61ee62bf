package transport

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

// Options configure a Transport.
type Options struct {
	Cluster     string
	ID          protocol.NodeID
	Directory   string                     // id of the data directory
	Address     string                     // host:port at which peers reach this node; they learn it from its requests
	Peers       map[protocol.NodeID]string // host:port for each peer; used if the members' own addresses are not known or fail
	HTTPAddress string                     // this node's API address; sent to HTTP clients that dial the peer port by mistake
	// FixedPeers makes Peers take precedence: a peer listed there is dialled only at that address, which can be a proxy's.
	FixedPeers bool

	Security Security // nil: connections are plain TCP, and everybody who can connect can vote

	Describe func() string // returns the text for a peer that calls Transport.Describe; nil: the text is empty

	// Timing is the replica's. Requests carry it, and the transport logs peers that have another one or are too slow for it. Zero: it
	// does neither.
	Timing Timing
	// RPCTimeout is the replica's. The limits for dialling, reading and writing grow with it. 0: raft.DefaultRPCTimeout.
	RPCTimeout time.Duration

	DialTimeout time.Duration // 0: 2 × RPCTimeout, but at least 1 s; with Security, twice as long
	BackoffMax  time.Duration // longest wait between two dials; 0: 100 ms, so that a restarted peer is found soon
	Linger      time.Duration // how long a removed member can still be called; 0: 2 s
	SilentAfter time.Duration // a peer that does not answer for so long is logged; 0: 1 s
	Limits      wire.Limits
	Logger      *slog.Logger // nil discards
	Metrics     *Metrics     // may be nil
}

// dialTimeout returns the default of DialTimeout. It is longer than a call's, so that a peer that is too slow can be reached and reported.
func (o Options) dialTimeout() time.Duration {
	connect := max(time.Second, 2*o.RPCTimeout)
	if o.Security != nil {
		return 2 * connect // the handshake takes another round trip
	}
	return connect
}

// writeTimeout and frameTimeout keep a connection open for longer than a call over it may take.
func (o Options) writeTimeout() time.Duration { return max(10*time.Second, 2*o.RPCTimeout) }
func (o Options) frameTimeout() time.Duration { return 3 * o.writeTimeout() }

// Security encrypts connections, and proves which node is at their other end. It is implemented by *certs.Identity.
type Security interface {
	// Dial connects to the node id. It fails if another node answers.
	Dial(ctx context.Context, id, address string) (net.Conn, error)
	// Accept secures an incoming connection. It returns the secured connection and the id of the node that dialled.
	Accept(ctx context.Context, conn net.Conn) (secured net.Conn, id string, err error)
}

// Transport sends requests to peers and receives theirs. It implements raft.Transport.
type Transport struct {
	opts     Options
	callers  callers
	server   *wire.Server
	receiver Receiver // set by Serve

	mu         sync.Mutex // guards the fields down to closed
	peers      map[protocol.NodeID]*peer
	members    map[protocol.NodeID]protocol.Member // from the last call of SetMembers
	addresses  map[protocol.NodeID]announcement    // the address that each member advertises in its requests
	contacts   map[protocol.NodeID]*contact        // failed calls, for each peer whose last call failed
	duplicates map[protocol.NodeID]duplicate
	timings    map[protocol.NodeID]Timing // of the members that have another one than this node
	slow       map[protocol.NodeID]*slowCalls
	bypassed   map[protocol.NodeID]bool // peers for which logBypassLocked has warned
	closed     bool

	closing sync.WaitGroup // removed peers whose connections are being closed
}

// New returns a Transport that can call peers. To receive requests, call Serve once. The caller must call Close.
func New(opts Options) *Transport {
	if opts.RPCTimeout == 0 {
		opts.RPCTimeout = raft.DefaultRPCTimeout(opts.Timing.ElectionTimeout)
	}
	if opts.DialTimeout == 0 {
		opts.DialTimeout = opts.dialTimeout()
	}
	if opts.BackoffMax == 0 {
		opts.BackoffMax = 100 * time.Millisecond
	}
	if opts.Linger == 0 {
		opts.Linger = 2 * time.Second
	}
	if opts.SilentAfter == 0 {
		opts.SilentAfter = time.Second
	}
	if opts.Logger == nil {
		opts.Logger = slog.New(slog.DiscardHandler)
	}
	t := &Transport{
		opts:    opts,
		callers: callers{conns: make(map[*wire.Conn]protocol.NodeID)},
		peers:   make(map[protocol.NodeID]*peer), addresses: make(map[protocol.NodeID]announcement),
		contacts: make(map[protocol.NodeID]*contact), duplicates: make(map[protocol.NodeID]duplicate),
		timings: make(map[protocol.NodeID]Timing), slow: make(map[protocol.NodeID]*slowCalls),
		bypassed: make(map[protocol.NodeID]bool),
	}
	t.SetMembers(nil)
	server := wire.ServerOptions{
		Limits: opts.Limits, Codes: codes, OnClose: t.connectionClosed,
		OnArriving: t.arriving, ArrivingInterval: opts.progressInterval(),
		WriteTimeout: opts.writeTimeout(), FrameTimeout: opts.frameTimeout(),
		HTTPAddress: opts.HTTPAddress, Logger: opts.Logger, Metrics: opts.Metrics.server(),
	}
	if opts.Security != nil {
		server.Authenticate = opts.Security.Accept
	}
	t.server = wire.NewServer(server)
	return t
}

func (t *Transport) newClient(id protocol.NodeID, address string, metrics wire.ClientMetrics) *wire.Client {
	options := wire.ClientOptions{
		Address: address, DialTimeout: t.opts.DialTimeout, BackoffMax: t.opts.BackoffMax,
		WriteTimeout: t.opts.writeTimeout(), FrameTimeout: t.opts.frameTimeout(),
		Limits: t.opts.Limits, Codes: codes,
		Logger: t.opts.Logger.With("peer", string(id)), Metrics: metrics,
	}
	if t.opts.Security != nil {
		options.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := t.opts.Security.Dial(ctx, string(id), address)
			if err != nil {
				return nil, err
			}
			return headFirstConn{conn}, nil
		}
	}
	return wire.NewClient(options)
}

// Call implements raft.Transport. It returns ErrNoAddress, ErrWrongCluster, ErrWrongReceiver, ErrWrongSender, ErrStopping, or an error
// of package wire. It logs when a peer stops answering, and when it answers again.
func (t *Transport) Call(ctx context.Context, to protocol.NodeID, request protocol.Body, written func()) (protocol.Body, error) {
	began := time.Now()
	reply, err := t.call(ctx, to, request, written)
	t.called(to, err)
	if err == nil {
		now := time.Now()
		t.replied(to, request, now, now.Sub(began))
	}
	return reply, err
}

func (t *Transport) call(ctx context.Context, to protocol.NodeID, request protocol.Body, written func()) (protocol.Body, error) {
	p, err := t.startCall(to)
	if err != nil {
		return nil, fmt.Errorf("call %s: %w", to, err)
	}
	defer p.calls.Done()
	client := p.control
	header := t.header(to)
	switch request := request.(type) {
	case protocol.AppendEntriesRequest:
		return callFor[protocol.AppendEntriesReply](ctx, client, appendEntries, AppendEntriesArgs{header, request}, written)
	case protocol.RequestVoteRequest:
		return callFor[protocol.RequestVoteReply](ctx, client, requestVote, RequestVoteArgs{header, request}, written)
	case protocol.ConfirmLeaderRequest:
		return callFor[protocol.ConfirmLeaderReply](ctx, client, confirmLeader, ConfirmLeaderArgs{header, request}, written)
	case protocol.ReadIndexRequest:
		return callFor[protocol.ReadIndexReply](ctx, client, readIndex, ReadIndexArgs{header, request}, written)
	case protocol.InstallSnapshotRequest:
		return callFor[protocol.InstallSnapshotReply](ctx, p.snapshots, installSnapshot, InstallSnapshotArgs{header, request}, written)
	case protocol.TimeoutNowRequest:
		return callFor[protocol.TimeoutNowReply](ctx, client, timeoutNow, TimeoutNowArgs{header, request}, written)
	}
	return nil, fmt.Errorf("call %s: %T is not a request", to, request)
}

// header returns the header of a request.
func (t *Transport) header(to protocol.NodeID) Header {
	h := Header{Cluster: t.opts.Cluster, From: t.opts.ID, To: to, Directory: t.opts.Directory, Address: t.opts.Address}
	h.setTiming(t.opts.Timing)
	return h
}

// callFor makes one call and returns the reply, an R.
func callFor[R protocol.Body](ctx context.Context, client *wire.Client, method string, args any, written func()) (protocol.Body, error) {
	var reply R
	if err := client.Call(ctx, method, args, &reply, written); err != nil {
		return nil, err
	}
	return reply, nil
}

// Serve gives the requests that arrive at listener to receiver. It returns nil after Close.
func (t *Transport) Serve(listener net.Listener, receiver Receiver) error {
	t.receiver = receiver
	service := &Service{t, receiver}
	if err := errors.Join(t.server.Register("Raft", service), t.server.Register("Node", &NodeService{service})); err != nil {
		return fmt.Errorf("serve peers: %w", err)
	}
	if err := t.server.Serve(listener); !errors.Is(err, wire.ErrServerClosed) {
		return fmt.Errorf("serve peers on %s: %w", listener.Addr(), err)
	}
	return nil
}

// connectionClosed tells the replica if conn was the last connection from a peer.
func (t *Transport) connectionClosed(conn *wire.Conn) {
	if from := t.callers.remove(conn); from != "" {
		t.receiver.ConnectionLost(from)
	}
}

// Close ends all calls and connections in both directions, and waits for its goroutines.
func (t *Transport) Close() error {
	errs := []error{t.server.Close()}
	t.mu.Lock()
	t.closed = true
	peers := t.peers // does not change after closed is set
	t.mu.Unlock()
	for _, p := range peers {
		if p.removal != nil {
			p.removal.Stop()
		}
		errs = append(errs, p.close())
	}
	t.closing.Wait()
	return errors.Join(errs...)
}
