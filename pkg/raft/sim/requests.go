package sim

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// reply is a node's reply to a client. If "elsewhere" is true, the client should retry at the node in "leader", or at any node if that
// field is empty.
type reply struct {
	answer    Answer
	value     Value // the result of a Get
	elsewhere bool
	leader    protocol.NodeID
}

// result says how the attempt ended.
func (r reply) result(kind OperationKind) string {
	switch {
	case r.elsewhere:
		return "refused, not the leader"
	case kind == Get:
		return fmt.Sprintf("got %q", r.value.Data)
	case r.answer.Outcome == Done:
		return "done"
	case r.answer.Outcome == KeyExisted:
		return "done, the key existed"
	case r.answer.Outcome == Refused:
		return "refused, " + r.answer.Reason
	}
	return "unknown, " + r.answer.Reason
}

// proposed is a client's write that waits for its entry to be applied.
type proposed struct {
	op     Operation
	answer func() (Answer, bool)
	tell   func(reply)
}

// reading is a linearizable read that waits.
type reading struct {
	id    uint64
	op    Operation
	floor protocol.Index // commit index of the cluster when it began
	index protocol.Index // the read waits until this is applied; 0: not known yet
	tell  func(reply)
}

// request handles a client's operation.
func (s *server) request(op Operation, tell func(reply)) {
	if op.Kind == Get {
		s.readID++
		r := &reading{id: s.readID, op: op, floor: protocol.Index(len(s.oracle().committed)), tell: tell}
		s.reads = append(s.reads, r)
		s.input(func(n *protocol.Node, now time.Time) protocol.Output { return n.Read(now, r.id) })
		return
	}
	var refusal error
	var answer func() (Answer, bool)
	s.input(func(n *protocol.Node, now time.Time) protocol.Output {
		var out protocol.Output
		answer, refusal = s.machine.Write(op, now, func(command []byte) (protocol.Position, error) {
			position, proposal, err := n.Propose(now, command)
			out = proposal
			return position, err
		})
		return out
	})
	if errors.Is(refusal, protocol.ErrDiskFull) {
		s.r.counts["proposals without space"]++
	}
	if refusal != nil {
		s.redirect(tell)
		return
	}
	s.writes = append(s.writes, proposed{op, answer, tell})
	s.serve()
}

// redirect sends a client to another node.
func (s *server) redirect(tell func(reply)) {
	leader := s.Leader()
	if leader == s.id {
		leader = ""
	}
	tell(reply{elsewhere: true, leader: leader})
}

// readEnded handles the protocol's result for a read.
func (s *server) readEnded(result protocol.ReadResult) {
	i := slices.IndexFunc(s.reads, func(r *reading) bool { return r.id == result.ID })
	if i < 0 {
		return
	}
	r := s.reads[i]
	if result.Err != nil {
		s.reads = slices.Delete(s.reads, i, i+1)
		s.redirect(r.tell)
		return
	}
	if result.Index < r.floor {
		s.r.broken(FreshReads, "%s serves read %v from index %d, but %d was committed when it began", s.id, r.op, result.Index, r.floor)
	}
	r.index = max(1, result.Index)
	s.later(0, s.serve)
}

// serve replies to all clients whose operations have ended.
func (s *server) serve() {
	s.writes = slices.DeleteFunc(s.writes, func(w proposed) bool {
		a, ok := w.answer()
		if ok {
			s.oracle().answeredClient(s, w.op, a)
			w.tell(reply{answer: a})
		}
		return ok
	})
	s.reads = slices.DeleteFunc(s.reads, func(r *reading) bool {
		ready := r.index > 0 && r.index <= s.AppliedIndex()
		if ready {
			s.r.counts["reads"]++
			r.tell(reply{answer: Answer{Outcome: Done}, value: s.machine.Read(r.op.Key)})
		}
		return ready
	})
}
