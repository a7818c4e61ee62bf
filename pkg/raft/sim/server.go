package sim

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"time"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// server is one node: an engine over its storage and state machine, driven by events instead of goroutines. The method "later" schedules an
// event of the running process. The event is dropped if the process ends first.
type server struct {
	r     *run
	id    protocol.NodeID
	index int
	rand  *rand.Rand
	disk  *disk

	cluster  string
	founders []protocol.NodeID
	joins    bool // it waits to be added
	broken   bool // it must not be started

	life      int // counts starts and ends of the process
	up        bool
	paused    bool
	inbox     []func() // events that arrived while it was paused
	directory string
	address   string // advertised to peers; the network delivers by id

	*protocol.Node // the engine's node; call methods that return an Output only through the engine
	engine         *engine.Engine
	before         protocol.Configuration // in force before the last input
	log            *storage.Log
	machine        Machine
	wake           time.Duration // time of the next scheduled tick; 0: none

	chunks        map[protocol.NodeID]*engine.ChunkReader
	pending       map[uint64]pending // requests of peers without a reply, by requestID
	calls         map[uint64]bool    // own requests without a reply, by requestID
	writes        []proposed         // clients' operations proposed here
	reads         []*reading
	readID        uint64
	lastRequestID uint64
}

func newServer(r *run, index int, founders []protocol.NodeID) *server {
	s := &server{r: r, id: nodeID(index), index: index, rand: stream(r.plan.Seed, "node", uint64(index)), cluster: firstCluster, founders: founders}
	s.disk, s.address = newDisk(s), "at "+string(s.id)
	s.joins = index >= len(founders)
	return s
}

// later schedules an event of this process. If the process is paused then, the event waits.
func (s *server) later(d time.Duration, do func()) {
	life := s.life
	s.r.after(d, func() { s.now(life, do) })
}

func (s *server) now(life int, do func()) {
	switch {
	case s.life != life || !s.up:
	case s.paused:
		s.inbox = append(s.inbox, func() { s.now(life, do) })
	default:
		do()
	}
}

// start starts the process from what its disk holds.
func (s *server) start() {
	if s.up || s.broken || s.r.failure != nil {
		return
	}
	options := storage.Options{
		Dir: dataDir, ClusterID: s.cluster, NodeID: s.id, SegmentBytes: s.r.plan.Tuning.SegmentBytes, LogMemoryBytes: s.r.plan.Tuning.LogMemoryBytes,
		FS: fillableFS{s.disk.fs, s.disk}, Rand: s.disk.random(),
		MinFreeBytes: int64(s.r.plan.Tuning.MinFreeBytes / 2), // as in raftnode
	}
	if !s.joins {
		options.Bootstrap = s.founders
	}
	log, found, err := storage.Open(options)
	if err != nil {
		s.notStarted(err)
		return
	}
	if found.Barred {
		_ = log.Close() // nothing was written
		return
	}
	s.drawAddress()
	s.life++
	s.disk.bitFlipped = false
	s.up, s.paused, s.inbox = true, false, nil
	s.log, s.machine, s.directory = log, s.r.o.Service.NewMachine(), found.DirectoryID
	s.wake, s.chunks = 0, map[protocol.NodeID]*engine.ChunkReader{}
	s.pending, s.calls, s.reads, s.writes = map[uint64]pending{}, map[uint64]bool{}, nil, nil
	s.oracle().recovered(s, found.State)
	parts := engine.Parts{State: found.State, Storage: log, Log: log, Snapshots: log, StateMachine: s.machine, Applied: log.SetApplied}
	e, err := engine.New(s.options(found), parts, s.r.time())
	if err != nil {
		s.r.broken(StorageRecovers, "%s: %v", s.id, err)
		return
	}
	s.engine, s.Node = e, e.Node()
	s.r.counts["starts"]++
	s.r.trace(s.id, Started{found.State})
	s.input(func(n *protocol.Node, now time.Time) protocol.Output { return n.Recommit(now, found.State.Applied) })
}

// drawAddress gives the node a new address at some of its restarts.
func (s *server) drawAddress() {
	if s.life > 0 && stream(s.r.plan.Seed, "address "+string(s.id), uint64(s.life)).Float64() < s.r.plan.Network.Move {
		s.address = fmt.Sprintf("at %s:%d", s.id, s.life)
		s.r.counts["moves"]++
	}
}

// notStarted handles a data directory that could not be opened. That is a bug in storage, unless an injected fault explains it.
func (s *server) notStarted(err error) {
	if s.disk.faulted() {
		if s.disk.dead {
			s.r.counts["crashes while recovering"]++
			s.disk.lose(s.disk.crash)
		}
		s.disk.stopped()
		s.r.after(between(s.rand, 50*time.Millisecond, time.Second), s.start)
		return
	}
	if corrupt, ok := errors.AsType[*storage.CorruptError](err); ok && s.disk.bitFlipped {
		s.r.counts["rot refused"]++
		s.r.trace(s.id, Stopped{"its log is damaged: " + corrupt.Err.Error()})
		s.r.faults.replace(s)
		s.start()
		return
	}
	s.r.broken(StorageRecovers, "%s cannot start: %v", s.id, err)
}

func (s *server) options(found storage.Recovered) protocol.Options {
	t := s.r.plan.Tuning
	return protocol.Options{
		ID: s.id, Members: found.Bootstrap, Rand: rand.New(rand.NewPCG(s.rand.Uint64(), 1)),
		Identity:   protocol.Identity{Directory: found.DirectoryID, Address: s.address},
		WasAccused: len(found.BarredWith) > 0,
		MaxBatch:   t.MaxBatch, MaxInflight: t.MaxInflight, MaxPendingBytes: t.MaxPendingBytes, MaxSnapshotSenders: t.SnapshotSenders,
		SnapshotEntries: t.SnapshotEntries, SnapshotBytes: t.SnapshotBytes, SnapshotKeep: t.SnapshotKeep, SnapshotChunkBytes: t.ChunkBytes,
		LogMemoryBytes: t.LogMemoryBytes, MinFreeBytes: cmp.Or(t.MinFreeBytes, -1), MaxApply: t.ApplyBatch, LeaseReads: t.LeaseReads,
		DisablePreVote: t.DisablePreVote, DisableStickiness: t.DisablePreVote, DisableCheckQuorum: t.DisablePreVote,
	}
}

// stop ends the process. Its connections close, and its peers notice that.
func (s *server) stop(why string) {
	if !s.up {
		return
	}
	s.r.trace(s.id, Stopped{why})
	s.r.counts["stops"]++
	s.up = false
	s.life++
	for _, reader := range s.chunks {
		reader.Close()
	}
	_ = s.log.Close() // a log that has failed returns its error once more
	s.disk.stopped()
	s.oracle().stopped(s)
	for _, other := range s.r.servers {
		if other != s {
			s.r.network.connectionLost(s, other)
		}
	}
}

// input gives the protocol one input.
func (s *server) input(give engine.Input) {
	s.change(func(now time.Time) protocol.Output { return s.engine.Step(now, give) })
}

// change runs one step of the engine, checks the step and delivers the output. A leader then replicates.
func (s *server) change(change func(now time.Time) protocol.Output) {
	s.step(change)
	if s.up && s.Role() == protocol.Leader {
		for _, peer := range s.r.reachable() {
			if peer != s {
				s.replicate(peer.id)
			}
		}
	}
	if s.up {
		s.settle()
	}
}

func (s *server) replicate(peer protocol.NodeID) {
	s.step(func(now time.Time) protocol.Output {
		return s.engine.Step(now, func(n *protocol.Node, now time.Time) protocol.Output { return n.Replicate(now, peer) })
	})
	if reader := s.chunks[peer]; reader != nil && !s.SendsSnapshot(peer) {
		reader.Release()
	}
}

func (s *server) step(change func(now time.Time) protocol.Output) {
	if !s.up || s.r.failure != nil {
		return
	}
	s.r.acting = s.id
	before := s.Checkpoint()
	s.before = s.Configuration()
	out := change(s.r.time())
	s.oracle().stepped(s, before)
	if errors.Is(out.Err, protocol.ErrOtherDirectory) {
		s.r.faults.otherDirectory(s, out.Err)
		return
	}
	if out.Err != nil {
		s.r.broken(StateMachineSafety, "%s: %v", s.id, out.Err)
		return
	}
	s.deliver(out)
}

// deliver gives each part of an output to the oracle, the network or the waiting reads.
func (s *server) deliver(out protocol.Output) {
	for _, e := range out.Events {
		s.observe(e)
	}
	if out.Persist != nil {
		s.oracle().issued(s, *out.Persist)
	}
	for _, m := range out.Send {
		s.send(m)
	}
	for _, read := range out.Reads {
		s.readEnded(read)
	}
	if out.Change != nil {
		s.r.counts["changes ended"]++
	}
}

// settle schedules the next tick, and starts the jobs that are ready.
func (s *server) settle() {
	due := s.Deadline()
	if s.Role() == protocol.Leader {
		for _, peer := range s.r.reachable() {
			if at := s.ReplicateDeadline(peer.id); !at.IsZero() && at.Before(due) {
				due = at
			}
		}
	}
	at := max(s.r.queue.now, due.Sub(time.Unix(0, 0)))
	if s.wake == 0 || at < s.wake {
		s.wake = at
		s.later(at-s.r.queue.now, func() { s.look(at) })
	}
	s.startJobs()
}

// look calls the node's Tick. It does nothing if settle has scheduled a different time since.
func (s *server) look(planned time.Duration) {
	if s.wake != planned {
		return
	}
	s.wake = 0
	s.input((*protocol.Node).Tick)
}

// send gives a message to the network.
func (s *server) send(m protocol.Message) {
	s.oracle().sends(s, m)
	if reply, ok := m.Body.(protocol.AppendEntriesReply); ok && reply.DiskFull {
		s.r.counts["entries without space"]++
	}
	if request, ok := m.Body.(protocol.InstallSnapshotRequest); ok {
		filled, err := s.chunkReader(m.To).Fill(request)
		if err != nil {
			s.chunkFailed(m, err)
			return
		}
		m.Body = filled
	}
	if protocol.IsHeartbeat(m.Body) {
		s.HeartbeatWritten(s.r.time(), m.To, m.RequestID)
	}
	s.r.network.send(s, m)
}

func (s *server) chunkReader(peer protocol.NodeID) *engine.ChunkReader {
	if s.chunks[peer] == nil {
		s.chunks[peer] = s.engine.NewChunkReader()
	}
	return s.chunks[peer]
}

// chunkFailed handles a chunk that cannot be read. The only valid reason is that another snapshot replaced this one.
func (s *server) chunkFailed(m protocol.Message, err error) {
	s.later(time.Millisecond, func() {
		if !errors.Is(err, fs.ErrNotExist) {
			s.storageFailed(err)
			return
		}
		s.input(func(n *protocol.Node, now time.Time) protocol.Output { return n.Failed(now, m.To, m.RequestID) })
	})
}
