package raft

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// Replica is one running member of a cluster. Its methods may be called from any goroutine.
type Replica struct {
	opts  Options
	start time.Time

	mu            sync.Mutex // guards the fields down to err
	engine        *engine.Engine
	node          *protocol.Node // the engine's node; call methods that return an Output only through the engine
	deadline      time.Time      // when the election timer fires
	peers         map[protocol.NodeID]*peer
	received      map[uint64]*Pending // requests of peers without a reply yet, by requestID
	proposals     proposalQueue
	reads         reads
	transfer      chan protocol.TransferResult // takes the result to the waiting TransferLeadership call; nil: none
	change        chan protocol.ChangeResult   // takes the result to the waiting ChangeMembers call; nil: none
	lastRequestID uint64                       // last id of a received request or a read
	eventPos      uint64                       // position of the last event recorded
	stats         stats
	err           error

	leader atomic.Pointer[Leadership] // the value that the method Leader returns

	readsReady signal                     // a batch of reads can begin
	timerMoved signal                     // the election deadline is earlier than before
	work       [engine.WorkerCount]signal // one per worker: a job might be ready
	changes    chan Leadership
	snapshots  chan struct{} // holds a token while Snapshot runs

	ctx    context.Context // ends with the replica
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

// Leadership is the leader that one member knows.
type Leadership struct {
	Term   protocol.Term
	Leader protocol.NodeID // empty: not known
	Self   bool            // this member leads
}

// Status is the state of a replica at one moment.
type Status = protocol.Status

// New starts a replica from what its storage recovered.
func New(opts Options) (*Replica, error) {
	if err := opts.Validate(); err != nil {
		return nil, fmt.Errorf("replica options: %w", err)
	}
	opts = opts.WithDefaults()
	now := time.Now()
	parts := engine.Parts{
		State: opts.State, Storage: opts.Storage, Log: opts.Log, Snapshots: opts.Snapshots,
		StateMachine: opts.StateMachine, Applied: opts.Applied,
	}
	e, err := engine.New(opts.Options, parts, now)
	if err != nil {
		return nil, fmt.Errorf("start replica %s: %w", opts.ID, err)
	}
	r := &Replica{
		opts: opts, start: now, engine: e, node: e.Node(), stats: newStats(now),
		peers:      make(map[protocol.NodeID]*peer),
		received:   make(map[uint64]*Pending),
		readsReady: newSignal(), timerMoved: newSignal(), changes: make(chan Leadership, 1), snapshots: make(chan struct{}, 1),
	}
	if opts.Metrics != nil {
		if err := registerMetrics(opts.Metrics, r); err != nil {
			return nil, fmt.Errorf("register metrics: %w", err)
		}
	}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	r.run()
	return r, nil
}

// run starts the goroutines.
func (r *Replica) run() {
	r.mu.Lock()
	defer r.mu.Unlock()
	status := r.node.Status()
	r.opts.Events.Record(startEvent(status))
	r.eventPos = r.opts.Events.Record(configurationEvent(status))
	for w := range engine.WorkerCount {
		r.work[w] = newSignal()
		r.wg.Go(func() { r.runWorker(w) })
	}
	r.wg.Go(r.runElectionTimer)
	r.wg.Go(r.runReader)
	r.configureLocked(status.Configuration)
	r.deliver(r.start, r.engine.Step(r.start, func(n *protocol.Node, now time.Time) protocol.Output {
		return n.Recommit(now, r.opts.State.Applied)
	}))
}

// GetState returns the current term and whether this member believes that it leads.
func (r *Replica) GetState() (protocol.Term, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.node.Term(), r.node.Role() == protocol.Leader
}

// Leader returns the current term and its leader, as far as this member knows. Unlike Status, it takes no lock.
func (r *Replica) Leader() Leadership { return *r.leader.Load() }

// Status returns the whole state at one moment.
func (r *Replica) Status() Status {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.appendQueuedLocked(time.Now())
	return r.node.Status()
}

// storedPageBytes is how much Entries reads from disk at once.
const storedPageBytes = 128 << 10

// Entries returns up to count durable entries, starting at the index "from". If that entry is compacted, it starts at the first entry of
// the log. It may return fewer if it must read them from disk. The entries are shared: do not change them.
func (r *Replica) Entries(from protocol.Index, count int) []protocol.Entry {
	for {
		r.mu.Lock()
		entries, stored := r.node.Entries(from, count)
		durable := r.node.Status().DurableIndex
		r.mu.Unlock()
		if stored == 0 {
			return entries
		}
		entries, err := r.opts.Log.ReadEntries(stored, storedPageBytes)
		if errors.Is(err, fs.ErrNotExist) {
			continue // it was compacted meanwhile, so the log now begins later
		}
		if err != nil {
			r.fail(err)
			return nil
		}
		return entries[:min(len(entries), count, int(durable-stored)+1)]
	}
}

// Leadership delivers changes of the known leader. It holds one change, which a newer one replaces.
func (r *Replica) Leadership() <-chan Leadership { return r.changes }

// Kill ends the replica and returns when all its goroutines have ended.
func (r *Replica) Kill() {
	r.mu.Lock() // wait for a running step, which could still start a goroutine
	r.cancel()
	r.mu.Unlock()
	r.wg.Wait()
	for _, p := range r.peers {
		p.chunks.Close()
	}
}

// Killed reports whether the replica has ended or is about to.
func (r *Replica) Killed() bool { return r.ctx.Err() != nil }

// Done is closed when the replica ends, by Kill or by a fatal error.
func (r *Replica) Done() <-chan struct{} { return r.ctx.Done() }

// Err returns the fatal error that ended the replica; nil while it runs and after Kill.
func (r *Replica) Err() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// fail ends the replica because of err. Only the first error is kept.
func (r *Replica) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failLocked(err)
}

func (r *Replica) failLocked(err error) {
	if r.err == nil && r.ctx.Err() == nil {
		r.err = err
		r.opts.Logger.Error("replica stops", "err", err)
		r.cancel()
	}
}
