package lab

import (
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"sync"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/blob"
	"whitewater/pkg/raft/protocol"
)

// Raft is one server of the suite.
type Raft struct {
	replica *raft.Replica
	kill    func()
}

// Make starts the server with index "me" from the state in persister. peers has one Caller per server. The functions in "change" adjust the
// options, for a suite that expects other timers. Make panics if the saved state is invalid, because the suite's signature has no error.
func Make[C Caller](peers []C, me int, persister Persister, applyCh chan ApplyMsg, change ...func(*raft.Options)) *Raft {
	register(
		protocol.AppendEntriesRequest{}, protocol.AppendEntriesReply{}, protocol.RequestVoteRequest{}, protocol.RequestVoteReply{},
		protocol.InstallSnapshotRequest{}, protocol.InstallSnapshotReply{}, protocol.TimeoutNowRequest{}, protocol.TimeoutNowReply{},
	)
	disk, state, err := blob.Open(persister)
	if err != nil {
		panic(err)
	}
	h := &host{applyCh: applyCh, peers: map[protocol.NodeID]Caller{}}
	o := raft.Options{
		Options: protocol.Options{
			HeartbeatInterval: 110 * time.Millisecond, ElectionTimeout: 500 * time.Millisecond,
			MaxPending: 1 << 20, DisableNoop: true, DisableCheckQuorum: true,
			SnapshotBytes: -1, SnapshotKeep: -1, MaxSnapshotSenders: len(peers),
		},
		Transport: h, Storage: disk, Snapshots: disk, State: state, StateMachine: h, RPCTimeout: time.Second,
	}
	for server, peer := range peers {
		o.Members = append(o.Members, protocol.NodeID(strconv.Itoa(server)))
		h.peers[o.Members[server]] = peer
	}
	o.ID, h.id = o.Members[me], o.Members[me]
	for _, c := range change {
		c(&o)
	}
	replica, err := raft.New(o)
	if err != nil {
		panic(err)
	}
	return &Raft{replica, sync.OnceFunc(func() { replica.Kill(); close(applyCh) })}
}

// Start appends command if this server is the leader, and returns the index and term that the command gets if it is
// committed. It does not wait for that. gob must know the command's type.
func (rf *Raft) Start(command any) (index, term int, isLeader bool) {
	i, t, isLeader := rf.replica.Start(encode(&command))
	return int(i), int(t), isLeader
}

// GetState returns the current term and whether this server believes it is the leader.
func (rf *Raft) GetState() (term int, isLeader bool) {
	t, isLeader := rf.replica.GetState()
	return int(t), isLeader
}

// Snapshot saves the service's state as of index and drops the log up to there, unless the last snapshot covers index.
// The goroutine that receives from the apply channel may call it.
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	_ = rf.replica.Snapshot(protocol.Index(index), slices.Clone(snapshot)) // the suite's signature has no error
}

// Kill stops the server and closes the apply channel.
func (rf *Raft) Kill() { rf.kill() }

// Message is a request or a reply on the suite's network. A killed server replies without a Body.
type Message struct {
	From protocol.NodeID
	Body protocol.Body
}

// Receive handles every request of the peers. It returns when everything that the reply acknowledges is saved.
func (rf *Raft) Receive(args, reply *Message) {
	reply.Body, _ = rf.replica.Receive(args.From, args.Body).Wait(context.Background())
}

// host connects a replica to the suite's network and apply channel.
type host struct {
	id      protocol.NodeID
	peers   map[protocol.NodeID]Caller
	applyCh chan<- ApplyMsg
}

// Call implements raft.Transport. If ctx ends first, the suite's RPC continues in the background and its reply is ignored.
func (h *host) Call(ctx context.Context, to protocol.NodeID, body protocol.Body, written func()) (protocol.Body, error) {
	written()
	var reply Message
	done := make(chan bool, 1)
	go func() { done <- h.peers[to].Call("Raft.Receive", &Message{h.id, body}, &reply) }()
	select {
	case ok := <-done:
		if ok && reply.Body != nil {
			return reply.Body, nil
		}
	case <-ctx.Done():
	}
	return nil, errors.New("the call got no reply")
}

// Apply implements raft.StateMachine.
func (h *host) Apply(ctx context.Context, entries []protocol.Entry) error {
	for _, e := range entries {
		msg := ApplyMsg{CommandValid: true, CommandIndex: int(e.Index)}
		decode(e.Data, &msg.Command)
		if err := h.send(ctx, msg); err != nil {
			return err // the next command would leave a gap
		}
	}
	return nil
}

// Restore implements raft.StateMachine.
func (h *host) Restore(ctx context.Context, at protocol.Position, snapshot io.Reader) error {
	data, err := io.ReadAll(snapshot)
	if err != nil {
		return err
	}
	return h.send(ctx, ApplyMsg{SnapshotValid: true, Snapshot: data, SnapshotTerm: int(at.Term), SnapshotIndex: int(at.Index)})
}

// Snapshot implements raft.StateMachine. The replica never calls it: the suite's service decides when to take a snapshot.
func (h *host) Snapshot() (func(io.Writer) error, error) { return nil, raft.ErrSnapshot }

func (h *host) send(ctx context.Context, msg ApplyMsg) error {
	select {
	case h.applyCh <- msg:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
