package kv

import (
	"context"
	"strings"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/raft/protocol"
)

// successorWait is how long Calls.Leader waits for a later leader. It is short, because a node that stops waits for its calls.
const successorWait = 500 * time.Millisecond

// Leader says who leads, so that a client whose node has gone silent hears of a new leader as soon as there is one.
func (c *Calls) Leader(args *api.LeaderArgs, reply *api.LeaderReply) error {
	if err := c.service.refuseIfStopping(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), successorWait)
	defer cancel()
	st, err := c.service.awaitLeader(ctx, protocol.Term(args.After))
	if err != nil {
		st = c.service.replica.Status()
	}
	reply.Node = string(st.ID)
	if st.Leader != "" {
		reply.Leads, reply.Term = st.Leader == st.ID, uint64(st.Term)
		_, reply.Leader, _ = strings.Cut(st.LeaderURL, "://")
	}
	return nil
}
