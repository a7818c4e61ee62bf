package transport

import (
	"context"
	"errors"
	"net"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

type (
	// ProgressArgs is the argument of Node.Progress, with which a follower reports that a request is arriving.
	ProgressArgs struct {
		Header
		raft.Arrival
	}
	// ProgressReply is the reply to it.
	ProgressReply struct {
		Directory string // id of the replying node's data directory
		Leads     bool   // that node still leads the request's term
	}
)

// progressReceiver is a Receiver that takes part in reports of progress.
type progressReceiver interface {
	Receiver
	Leader() raft.Leadership
	PeerReceives(from protocol.NodeID, who protocol.Identity, a raft.Arrival) bool
	LeaderSends(from protocol.NodeID, head protocol.AppendEntriesRequest)
}

var _ progressReceiver = (*raft.Replica)(nil)

// BulkField implements wire.Bulky.
func (InstallSnapshotArgs) BulkField() string { return "Data" }

// requestHead has the fields that come before the entries or the chunk of a request. Releases that do not serve Node.Progress send From,
// To and Term after those, so they get no reports.
type requestHead struct {
	Header
	raft.Arrival
	LeaderID    protocol.NodeID
	LeaderURL   string
	ToDirectory string
}

// headFirstConn sends the head of a large request in a TLS record of its own, because a receiver can read only whole records.
type headFirstConn struct{ net.Conn }

func (c headFirstConn) Write(b []byte) (int, error) {
	const head, fullRecord = 2 << 10, 16 << 10
	if len(b) <= fullRecord {
		return c.Conn.Write(b)
	}
	if n, err := c.Conn.Write(b[:head]); err != nil {
		return n, err
	}
	n, err := c.Conn.Write(b[head:])
	return head + n, err
}

// progressInterval returns the least time between two reports about one connection.
func (o Options) progressInterval() time.Duration {
	timing := protocol.Options{HeartbeatInterval: o.Timing.HeartbeatInterval}.WithDefaults()
	return min(timing.HeartbeatInterval, o.RPCTimeout/4)
}

// maxStall returns for how long reports go on without a new byte. A full link loses packets, and TCP then delivers nothing for several
// round trips.
func (o Options) maxStall() time.Duration { return 4 * o.RPCTimeout }

// maxIdleContact returns for how long after its last byte a request stands in for heartbeats. It is shorter than maxStall: a late repetition
// of the request costs little, but a link that has stopped for good must delay the election only briefly. By default, a
// follower whose reports are answered outlasts three repetitions of a lost packet (1.4 s), and starts an election within 1.9 s.
func (o Options) maxIdleContact() time.Duration {
	return protocol.Options{ElectionTimeout: o.Timing.ElectionTimeout}.WithDefaults().ElectionTimeout * 5 / 3
}

// arriving starts to report a slow request to its sender. It returns false if this node has no use for the request, or it is stuck.
func (t *Transport) arriving(request wire.Arriving) bool {
	receiver, ok := t.receiver.(progressReceiver)
	hasData := request.Method == appendEntries || request.Method == installSnapshot
	if !ok || !hasData || request.Idle > t.opts.maxStall() {
		return false
	}
	var head requestHead
	if request.Decode(&head) != nil {
		return false
	}
	head.conn = request.Conn
	head.Idle = request.Idle
	head.Snapshot = request.Method == installSnapshot
	service := Service{t, receiver}
	if service.check(&head.Header) != nil || head.Term < receiver.Leader().Term {
		return false
	}
	t.announced(&head.Header)
	t.keepCallable(&head.Header)
	p, err := t.startCall(head.From)
	if err != nil {
		return false
	}
	go func() {
		defer p.calls.Done()
		t.report(p, head, receiver)
	}()
	return true
}

// report makes one call of Node.Progress. Its timeout is long, because the reply may share a queue with the request's data.
func (t *Transport) report(p *peer, head requestHead, receiver progressReceiver) {
	ctx, cancel := context.WithTimeout(context.Background(), t.opts.writeTimeout())
	defer cancel()
	var reply ProgressReply
	err := p.snapshots.Call(ctx, progress, ProgressArgs{t.header(head.From), head.Arrival}, &reply, nil)
	led := p.leads.Swap(reply.Leads)
	gone := errors.Is(err, wire.ErrConnectionClosed) || errors.Is(err, wire.ErrUnreachable)
	moves := head.Idle < t.opts.maxIdleContact()
	switch {
	case err == nil && moves && reply.Leads && reply.Directory == head.Directory:
		receiver.LeaderSends(head.From, protocol.AppendEntriesRequest{
			Term: head.Term, LeaderID: head.LeaderID, LeaderURL: head.LeaderURL, ToDirectory: head.ToDirectory,
		})
	case led && gone:
		receiver.ConnectionLost(head.From) // the end of the leader's own connection waits behind the data
	}
}

// keepCallable lets this node call a sender that is not among its members, for Options.Linger. A joining node learns the members only
// from the data that it is receiving.
func (t *Transport) keepCallable(h *Header) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.peers[h.From]
	switch {
	case t.closed || h.From == t.opts.ID:
	case p == nil && h.Address != "" && len(h.Address) <= maxNameBytes:
		p = t.newPeer(h.From, []string{h.Address}, 0)
		t.peers[h.From] = p
		t.removeLaterLocked(h.From, p)
	case p != nil && p.removal != nil:
		p.removal.Reset(t.opts.Linger)
	}
}

// prepareReports dials the connection for reports to a peer. Once the link is full, a handshake can take longer than an election timeout.
func (t *Transport) prepareReports(to protocol.NodeID) {
	if p, err := t.startCall(to); err == nil {
		p.snapshots.Connect()
		p.calls.Done()
	}
}

// Progress serves Node.Progress.
func (s *NodeService) Progress(args *ProgressArgs, reply *ProgressReply) error {
	if err := s.admit(&args.Header); err != nil {
		return err
	}
	t := s.raft.t
	t.progressed(args.From, args.Snapshot)
	reply.Directory = t.opts.Directory
	if receiver, ok := s.raft.receiver.(progressReceiver); ok {
		reply.Leads = receiver.PeerReceives(args.From, protocol.Identity{Directory: args.Directory}, args.Arrival)
	}
	return nil
}

// progressed notes a peer's report, and keeps the connection that it is about open.
func (t *Transport) progressed(from protocol.NodeID, snapshot bool) {
	p, err := t.startCall(from)
	if err != nil {
		return
	}
	defer p.calls.Done()
	if snapshot {
		p.snapshots.ExtendWrite()
		return
	}
	p.control.ExtendWrite()
	p.receiving.Store(new(time.Now()))
}

// receivedSince reports whether the peer has reported slow entries after the given time. Other calls on p.control wait behind those.
func (p *peer) receivedSince(since time.Time) bool {
	last := p.receiving.Load()
	return last != nil && last.After(since)
}
