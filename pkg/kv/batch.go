package kv

import (
	"fmt"
	"time"

	"whitewater/pkg/kv/api"
)

const (
	maxBatchBytes = 256 << 10
	// maxReplyBytes is more than any reply to a write takes in a batch, with its message.
	maxReplyBytes = 1 << 10
)

// batchLimits returns how many writes and bytes a batch may have. The batch and its replies must each fit into a frame that is made for
// the largest single write.
func (c *Calls) batchLimits() (writes, bytes int) {
	bytes = min(maxBatchBytes, c.service.options.MaxKeyBytes+c.service.options.MaxValueBytes)
	return bytes / maxReplyBytes, bytes
}

// Batch makes several writes. Each has its own outcome, as if it had come in a call of its own. All are proposed before the first one is
// awaited. If Batch returns an error, nothing was written.
func (c *Calls) Batch(args *api.BatchArgs, reply *api.BatchReply) error {
	mostWrites, mostBytes := c.batchLimits()
	if len(args.Writes) == 0 {
		reply.MaxWrites, reply.MaxBytes = uint32(mostWrites), uint32(mostBytes)
		reply.MaxKeyBytes, reply.MaxValueBytes = uint32(c.service.options.MaxKeyBytes), uint32(c.service.options.MaxValueBytes)
		return nil
	}
	if len(args.Writes) > mostBytes {
		return fmt.Errorf("%w: it has %d bytes: at most %d are allowed", api.ErrBadBatch, len(args.Writes), mostBytes)
	}
	writes, err := api.ParseWrites(args.Writes, mostWrites)
	if err != nil {
		return err
	}
	began := time.Now()
	ctx := c.service.deadlines.after(began)
	if !c.service.replica.Leader().Self && !c.service.stopping.Load() && isNoLeader(notLeader(c.service.replica.Status())) {
		c.service.leaderAppears(ctx) // if none does, each write is refused
	}
	proposed := make([]proposedWrite, len(writes))
	for i := range writes {
		if proposed[i].err = c.service.refuseIfStopping(); proposed[i].err == nil {
			proposed[i] = c.beginWrite(ctx, writes[i].Method, &writes[i].Args)
		}
	}
	const usualReplyBytes = 16
	reply.Replies = make([]byte, 0, usualReplyBytes*len(writes))
	for i := range proposed {
		var one api.Reply
		err := c.endWrite(ctx, &proposed[i], &one)
		if err = c.conclude(operationOf(writes[i].Method), &one, err, began); err != nil { // the other writes must still get their replies
			one.Error, one.Message, one.Unknown = "error", err.Error(), true
		}
		reply.Replies = api.AppendReply(reply.Replies, &one)
	}
	return nil
}
