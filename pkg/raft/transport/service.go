package transport

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

// Receiver handles the requests of peers. It is implemented by *raft.Replica.
type Receiver interface {
	// Receive accepts a request. The requests of one peer arrive in the order in which they were sent.
	Receive(from protocol.NodeID, request protocol.Body) *raft.Pending
	// ConnectionLost is called when the last connection from a peer has closed. Connections for snapshots do not count.
	ConnectionLost(from protocol.NodeID)
}

// maxNameBytes limits the sender's id, which is logged and stored.
const maxNameBytes = 256

// Service has the methods that net/rpc serves under the name Raft.
type Service struct {
	t        *Transport
	receiver Receiver
}

// AppendEntries serves Raft.AppendEntries.
func (s *Service) AppendEntries(args *AppendEntriesArgs, reply *protocol.AppendEntriesReply) error {
	return serve(s, &args.Header, args.AppendEntriesRequest, reply)
}

// RequestVote serves Raft.RequestVote.
func (s *Service) RequestVote(args *RequestVoteArgs, reply *protocol.RequestVoteReply) error {
	return serve(s, &args.Header, args.RequestVoteRequest, reply)
}

// ConfirmLeader serves Raft.ConfirmLeader.
func (s *Service) ConfirmLeader(args *ConfirmLeaderArgs, reply *protocol.ConfirmLeaderReply) error {
	return serve(s, &args.Header, args.ConfirmLeaderRequest, reply)
}

// ReadIndex serves Raft.ReadIndex.
func (s *Service) ReadIndex(args *ReadIndexArgs, reply *protocol.ReadIndexReply) error {
	return serve(s, &args.Header, args.ReadIndexRequest, reply)
}

// InstallSnapshot serves Raft.InstallSnapshot.
func (s *Service) InstallSnapshot(args *InstallSnapshotArgs, reply *protocol.InstallSnapshotReply) error {
	return serve(s, &args.Header, args.InstallSnapshotRequest, reply)
}

// TimeoutNow serves Raft.TimeoutNow.
func (s *Service) TimeoutNow(args *TimeoutNowArgs, reply *protocol.TimeoutNowReply) error {
	return serve(s, &args.Header, args.TimeoutNowRequest, reply)
}

// serve gives one request to the replica and waits for the reply.
func serve[R protocol.Body](s *Service, h *Header, request protocol.Body, reply *R) error {
	pending, err := s.admit(h, request)
	if err != nil {
		return codes.Encode(err)
	}
	answer, err := pending.Wait(context.Background())
	if err != nil {
		return codes.Encode(fmt.Errorf("%w: %v", ErrStopping, err))
	}
	*reply = answer.(R)
	return nil
}

// admit checks the header and gives the request to the replica, after the connection's earlier requests.
func (s *Service) admit(h *Header, request protocol.Body) (*raft.Pending, error) {
	h.conn.Enter(h.seq)
	defer h.conn.Leave(h.seq)
	if err := s.check(h); err != nil {
		s.reportOtherCluster(h, err)
		return nil, err
	}
	s.t.announced(h)
	s.t.compareTiming(h)
	if _, snapshot := request.(protocol.InstallSnapshotRequest); !snapshot {
		if first := s.t.callers.add(h.conn, h.From); first {
			s.t.prepareReports(h.From)
		}
	}
	if replica, ok := s.receiver.(*raft.Replica); ok { // not by interface, which would bypass a wrapper's own Receive
		return replica.ReceiveFrom(h.From, h.Directory, request), nil
	}
	return s.receiver.Receive(h.From, request), nil
}

// strangerReceiver is a Receiver that wants to know of peers that are not what they should be.
type strangerReceiver interface {
	CalledByOtherCluster(from protocol.NodeID)
	PeerUses(peer protocol.NodeID, directory string)
}

var _ strangerReceiver = (*raft.Replica)(nil)

// reportOtherCluster tells the receiver if check has found one of Options.Peers in another cluster.
func (s *Service) reportOtherCluster(h *Header, refusal error) {
	receiver, ok := s.receiver.(strangerReceiver)
	if ok && errors.Is(refusal, ErrWrongCluster) && s.t.opts.Peers[h.From] != "" {
		receiver.CalledByOtherCluster(h.From)
	}
}

// check rejects requests that are not for this node, or whose sender has the certificate of another node.
func (s *Service) check(h *Header) error {
	switch {
	case s.t.opts.Security != nil && h.conn.Client() != string(h.From):
		return fmt.Errorf("%w: the certificate is that of %q, the request is from %.40q", ErrWrongSender, h.conn.Client(), h.From)
	case h.To != s.t.opts.ID: // first, so that a mistyped address is not taken for a founder in another cluster
		return fmt.Errorf("%w: it is %s, the request is for %.40s", ErrWrongReceiver, s.t.opts.ID, h.To)
	case h.Cluster != s.t.opts.Cluster:
		return fmt.Errorf("%w: it is in cluster %q, the request is for cluster %q", ErrWrongCluster, s.t.opts.Cluster, h.Cluster)
	case len(h.From) > maxNameBytes:
		return fmt.Errorf("%w: the sender's id has %d bytes: at most %d are allowed", wire.ErrMalformed, len(h.From), maxNameBytes)
	}
	return nil
}

// callers has the connections over which each peer sends requests, except those for snapshots.
type callers struct {
	mu    sync.Mutex // guards conns
	conns map[*wire.Conn]protocol.NodeID
}

// add records that a peer has sent a request over conn. It returns true for the first one.
func (c *callers) add(conn *wire.Conn, from protocol.NodeID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case <-conn.Done(): // callers.remove has been called, or will be soon
		return false
	default:
		before := len(c.conns)
		c.conns[conn] = from
		return len(c.conns) > before
	}
}

// remove removes conn. It returns the peer whose last connection it was, or "" if the peer has others.
func (c *callers) remove(conn *wire.Conn) protocol.NodeID {
	c.mu.Lock()
	defer c.mu.Unlock()
	from := c.conns[conn]
	delete(c.conns, conn)
	for _, other := range c.conns {
		if other == from {
			return ""
		}
	}
	return from
}
