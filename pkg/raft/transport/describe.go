package transport

import (
	"context"
	"errors"
	"fmt"
	"syscall"
	"time"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

type (
	// DescribeArgs is the argument of Node.Describe.
	DescribeArgs struct{ Header }
	// DescribeReply is the reply to it.
	DescribeReply struct{ Text string }
)

// NodeService has the methods that net/rpc serves under the name Node. They are not messages of Raft.
type NodeService struct{ raft *Service }

// admit lets the connection's later requests go on, and checks the header.
func (s *NodeService) admit(h *Header) error {
	h.conn.Enter(h.seq)
	h.conn.Leave(h.seq)
	if err := s.raft.check(h); err != nil {
		return codes.Encode(err)
	}
	return nil
}

// Describe serves Node.Describe.
func (s *NodeService) Describe(args *DescribeArgs, reply *DescribeReply) error {
	if err := s.admit(&args.Header); err != nil {
		return err
	}
	if receiver, ok := s.raft.receiver.(strangerReceiver); ok {
		receiver.PeerUses(args.From, args.Directory)
	}
	if describe := s.raft.t.opts.Describe; describe != nil {
		reply.Text = describe()
	}
	return nil
}

// Describe returns the text of a peer's Options.Describe. Its errors are worded for display to the user, and are not logged.
func (t *Transport) Describe(ctx context.Context, peer protocol.NodeID) (string, error) {
	p, err := t.startCall(peer)
	if err != nil {
		return "", err
	}
	defer p.calls.Done()
	client := p.control
	if p.receivedSince(time.Now().Add(-t.opts.RPCTimeout)) {
		client = p.snapshots
	}
	var reply DescribeReply
	err = client.Call(ctx, describe, DescribeArgs{t.header(peer)}, &reply, nil)
	if unreachable, ok := errors.AsType[*wire.UnreachableError](err); ok {
		err = unreachable.Cause
		if system, ok := errors.AsType[syscall.Errno](err); ok {
			err = fmt.Errorf("%w at %s", system, p.address)
		}
	}
	return reply.Text, err
}
