package protocol

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// cluster runs nodes on a virtual clock and checks them after each input. One seed decides everything. The network loses,
// delays, duplicates and reorders messages, and disks are slow. A node that crashes restarts with what was durable.
type cluster struct {
	t       testing.TB
	seed    uint64
	rand    *rand.Rand
	now     time.Time
	queue   []event // ascending by due
	nodes   map[NodeID]*server
	ids     []NodeID
	options func(*Options) // changes the options of each node that starts; nil: none
	faults  faults
	free    map[NodeID]int64 // free space of each disk; nil: it is not measured

	founders []NodeID // the members at the beginning; the others wait to be added
	wiped    NodeID   // this member lost its disk and was not removed yet; empty: none

	// What the checks remember.
	leaders   map[Term]NodeID
	committed map[Index]Entry
	votes     map[string]NodeID // by data directory and term
	reads     map[uint64]readCheck
	claims    map[claim]Index
	snapshots map[Position][]uint32 // states of the state machine

	restores   int // snapshots restored
	loads      int // entries read from a disk again
	refusals   int // of entries, by nodes without space
	readID     uint64
	readsDone  int
	rejections int       // failed consistency checks
	trace      io.Writer // gets every output; nil: none
}

type faults struct {
	loss, duplicate float64            // share of messages
	delay           time.Duration      // of a message, at most
	disk            time.Duration      // of a write, at most
	cut             map[[2]NodeID]bool // from, to
	deaf            NodeID             // receives no requests, but can send them and gets the replies
}

type event struct {
	due time.Time
	do  func()
}

// claim is a reply to AppendEntries. If it is a success, the follower has the log on disk up to an index.
type claim struct {
	follower, leader NodeID
	requestID        uint64
}

type readCheck struct {
	node  NodeID
	floor Index // the read must see everything up to here: it was committed before the read began
}

// server is a node with its disk and its state machine.
type server struct {
	*Node
	life    int // counts starts and crashes: what began in an earlier life has no effect
	timers  int // counts the times at which timers were set: earlier timers have no effect
	up      bool
	durable State
	unsaved []Persist
	writing bool
	loading bool

	machine   []uint32 // checksums of the applied entries
	receiving SnapshotMeta
	received  int64 // bytes of it

	wipes int  // how often its disk was lost
	joins bool // it waits to be added
}

// newCluster starts size members and spare nodes that wait to be added. options changes the options of every node; nil: none.
func newCluster(t testing.TB, seed uint64, size, spares int, options func(*Options)) *cluster {
	c := &cluster{
		t: t, seed: seed, rand: rand.New(rand.NewPCG(seed, 7)), now: time.Unix(0, 0), options: options,
		nodes: make(map[NodeID]*server), ids: memberIDs(size + spares), founders: memberIDs(size),
		leaders: make(map[Term]NodeID), committed: make(map[Index]Entry),
		votes: make(map[string]NodeID), reads: make(map[uint64]readCheck),
		snapshots: make(map[Position][]uint32), claims: make(map[claim]Index),
		faults: faults{delay: 2 * time.Millisecond, disk: 2 * time.Millisecond, cut: make(map[[2]NodeID]bool)},
	}
	for _, id := range c.ids {
		c.nodes[id] = &server{joins: !slices.Contains(c.founders, id)}
		c.start(id)
	}
	return c
}

// start starts a node from what is on its disk.
func (c *cluster) start(id NodeID) {
	s := c.nodes[id]
	opts := Options{ID: id, Rand: rand.New(rand.NewPCG(c.rand.Uint64(), 1)), Identity: Identity{Directory: s.directory(id), Address: "at " + string(id)}}
	if !s.joins {
		opts.Members = c.founders
	}
	if c.options != nil {
		c.options(&opts)
	}
	state := s.durable
	state.Entries = slices.Clone(state.Entries)
	if opts.LogMemoryBytes > 0 {
		state = unloaded(state, c.rand.IntN(20))
	}
	s.machine, s.received, s.receiving = nil, 0, SnapshotMeta{}
	n, err := New(opts, state, c.now)
	if err != nil {
		c.fail("start %s: %v", id, err)
	}
	s.Node, s.up, s.unsaved, s.writing, s.loading = n, true, nil, false, false
	s.life++
	c.apply(id)
	c.setTimers(id)
}

// crash ends a node. Its peers notice that their connections end.
func (c *cluster) crash(id NodeID) {
	s := c.nodes[id]
	s.up = false
	s.life++
	maps.DeleteFunc(c.reads, func(_ uint64, r readCheck) bool { return r.node == id })
	for _, other := range c.ids {
		c.later(time.Millisecond, func() { c.input(other, func(n *Node) Output { return n.ConnectionLost(c.now, id) }) })
	}
}

func (c *cluster) fail(format string, args ...any) {
	c.t.Helper()
	c.t.Fatalf("seed %d at %v: %s", c.seed, c.now.Sub(time.Unix(0, 0)), fmt.Sprintf(format, args...))
}

// after returns the founder that is some places after another one in the list.
func (c *cluster) after(id NodeID, places int) NodeID {
	return c.founders[(slices.Index(c.founders, id)+places)%len(c.founders)]
}

// later schedules do. Events that are due at the same time run in the order of their calls.
func (c *cluster) later(d time.Duration, do func()) {
	due := c.now.Add(d)
	at, _ := slices.BinarySearchFunc(c.queue, due, func(e event, due time.Time) int { return cmp.Or(e.due.Compare(due), -1) })
	c.queue = slices.Insert(c.queue, at, event{due, do})
}

// upTo returns a random duration of at most most.
func (c *cluster) upTo(most time.Duration) time.Duration {
	return time.Duration(c.rand.Int64N(int64(most) + 1))
}

// run lets time pass.
func (c *cluster) run(d time.Duration) { c.runUntil(d, func() bool { return false }) }

// runUntil lets time pass until done returns true, but at most d. It returns the last result of done.
func (c *cluster) runUntil(d time.Duration, done func() bool) bool {
	end := c.now.Add(d)
	for !done() {
		if len(c.queue) == 0 || c.queue[0].due.After(end) {
			c.now = end
			return done()
		}
		next := c.queue[0]
		c.queue = c.queue[1:]
		c.now = next.due
		next.do()
	}
	return true
}

// setTimers schedules the next Tick of a node and the next Replicate to each peer.
func (c *cluster) setTimers(id NodeID) {
	s := c.nodes[id]
	s.timers++
	timers, due := s.timers, s.Deadline()
	c.later(max(0, due.Sub(c.now)), func() {
		if s.timers == timers {
			c.input(id, func(n *Node) Output { return n.Tick(c.now) })
		}
	})
	for _, peer := range c.ids {
		if due := s.ReplicateDeadline(peer); !due.IsZero() {
			c.later(max(0, due.Sub(c.now)), func() {
				if s.timers == timers {
					c.input(id, func(n *Node) Output { return n.Replicate(c.now, peer) })
				}
			})
		}
	}
}

// input gives one node one input, checks the node's new state, and executes the output.
func (c *cluster) input(id NodeID, give func(*Node) Output) {
	s := c.nodes[id]
	if !s.up {
		return
	}
	before := s.Checkpoint()
	out := give(s.Node)
	if errors.Is(out.Err, ErrOtherDirectory) {
		c.crash(id)
		return
	}
	if err := cmp.Or(s.Check(before), out.Err); err != nil {
		c.fail("%s: %v", id, err)
	}
	c.execute(id, out)
	if s.role == Leader {
		for _, peer := range c.ids {
			c.execute(id, s.Replicate(c.now, peer))
		}
	}
	c.apply(id)
	c.load(id)
	if s.AwaitsSpace() {
		c.measure(id)
	}
	c.setTimers(id)
}

func (c *cluster) execute(id NodeID, out Output) {
	s := c.nodes[id]
	if c.trace != nil {
		fmt.Fprintf(c.trace, "%v %s %+v %+v %+v ", c.now, id, out.Persist, out.Transfer, out.Change)
		fmt.Fprintf(c.trace, "%+v %+v %+v %v\n", out.Send, out.Reads, out.Events, out.Err)
	}
	for _, e := range out.Events {
		c.observe(id, e)
	}
	for _, r := range out.Reads {
		if check := c.reads[r.ID]; r.Err == nil {
			c.readsDone++
			if r.Index < check.floor {
				c.fail("%s: a read got index %d, but %d was committed when it began", id, r.Index, check.floor)
			}
		}
		delete(c.reads, r.ID)
	}
	for _, chunk := range out.Chunks {
		c.storeChunk(id, chunk)
	}
	if out.Persist != nil {
		s.unsaved = append(s.unsaved, *out.Persist)
		c.write(id)
	}
	for _, m := range out.Send {
		c.send(m)
	}
}

// write starts one disk write for all waiting batches, unless one is running.
func (c *cluster) write(id NodeID) {
	s := c.nodes[id]
	if s.writing || len(s.unsaved) == 0 {
		return
	}
	s.writing = true
	life, batches := s.life, s.unsaved
	s.unsaved = nil
	c.later(c.upTo(c.faults.disk), func() {
		if s.life != life {
			return
		}
		s.writing = false
		for _, p := range batches {
			s.save(p)
		}
		number := batches[len(batches)-1].Number
		c.input(id, func(n *Node) Output { return n.Persisted(c.now, number) })
		c.write(id)
	})
}

// save changes the disk as a batch says.
func (s *server) save(p Persist) {
	d := &s.durable
	d.HardState = p.HardState
	if !p.Install.IsZero() {
		d.Snapshot, d.Compacted, d.Entries = p.Install, p.Install.Position, nil
	}
	if p.Compact.Index > d.Compacted.Index {
		d.Entries = slices.Clone(d.Entries[p.Compact.Index-d.Compacted.Index:])
		d.Compacted = p.Compact
	}
	if len(p.Entries) > 0 {
		kept := p.Entries[0].Index - 1 - d.Compacted.Index
		d.Entries = append(d.Entries[:kept:kept], p.Entries...)
	}
}

// observe checks an event against what other nodes did.
func (c *cluster) observe(id NodeID, e Event) {
	switch e := e.(type) {
	case RoleChanged:
		if e.To != Leader {
			return
		}
		if other, ok := c.leaders[e.Term]; ok && other != id {
			c.fail("ElectionSafety: %s and %s both lead term %d", other, id, e.Term)
		}
		c.leaders[e.Term] = id
		for index, entry := range c.committed {
			if term, _ := c.nodes[id].log.term(index); index > c.nodes[id].log.compacted.Index && term != entry.Term {
				c.fail("LeaderCompleteness: %s leads term %d without %v", id, e.Term, entry.Position())
			}
		}
	case VoteCast:
		key := fmt.Sprintf("%s/%d", c.nodes[id].directory(id), e.Term)
		if other, ok := c.votes[key]; ok && other != e.Candidate {
			c.fail("ElectionSafety: %s voted for %s and %s in term %d", id, other, e.Candidate, e.Term)
		}
		c.votes[key] = e.Candidate
	case EntriesCommitted:
		for _, entry := range c.nodes[id].committedEntries(e) {
			if other, ok := c.committed[entry.Index]; ok && other.Checksum() != entry.Checksum() {
				c.fail("StateMachineSafety: %s committed %v, another node %v", id, entry.Position(), other.Position())
			}
			c.committed[entry.Index] = entry
		}
	}
}

// send puts a message on the network. The sender of a request learns after 500 ms that it got no reply.
func (c *cluster) send(m Message) {
	sender := c.nodes[m.From]
	life, requestID := sender.life, m.RequestID
	request := !IsReply(m.Body)
	m.FromDirectory = sender.directory(m.From)
	if reply, ok := m.Body.(InstallSnapshotReply); ok && reply.Installed && sender.durable.Snapshot.Index < sender.snapshot.Index {
		c.fail("%s acknowledges a snapshot at %d, which is not on its disk", m.From, sender.snapshot.Index)
	}
	if reply, ok := m.Body.(AppendEntriesReply); ok && reply.Success && reply.Term == sender.hard.Term {
		last := sender.durable.Compacted.Index + Index(len(sender.durable.Entries))
		if claimed := c.claims[claim{m.From, m.To, m.RequestID}]; claimed > last {
			c.fail("%s acknowledges its log up to %d, which is on its disk up to %d", m.From, claimed, last)
		}
	}
	if reply, ok := m.Body.(AppendEntriesReply); ok && reply.ConflictIndex > 0 {
		c.rejections++
	} else if reply.DiskFull {
		c.refusals++
	}
	if snapshot, ok := m.Body.(InstallSnapshotRequest); ok {
		end := min(snapshot.Offset+chunkSize, snapshotSize)
		snapshot.Data, snapshot.Done = make([]byte, end-snapshot.Offset), end == snapshotSize
		m.Body = snapshot
	}
	if request {
		if IsHeartbeat(m.Body) {
			sender.HeartbeatWritten(c.now, m.To, m.RequestID)
		}
		c.later(500*time.Millisecond, func() {
			if sender.life == life {
				c.input(m.From, func(n *Node) Output { return n.Failed(c.now, m.To, requestID) })
			}
		})
		m.RequestID |= uint64(life) << 32 // so that no later life of the sender gets the reply
	}
	copies := 1
	if c.rand.Float64() < c.faults.duplicate {
		copies = 2
	}
	receiver := c.nodes[m.To]
	for range copies {
		if c.faults.cut[[2]NodeID{m.From, m.To}] || request && m.To == c.faults.deaf || c.rand.Float64() < c.faults.loss {
			continue
		}
		c.later(c.upTo(c.faults.delay), func() {
			m := m
			if !request {
				if receiver.life != int(m.RequestID>>32) {
					return
				}
				m.RequestID &= 1<<32 - 1
			}
			if request, ok := m.Body.(AppendEntriesRequest); ok {
				c.claims[claim{m.To, m.From, m.RequestID}] = request.PrevLogIndex + Index(len(request.Entries))
			}
			c.input(m.To, func(n *Node) Output { return n.Receive(c.now, m) })
			if reply, ok := m.Body.(AppendEntriesReply); ok && reply.Term > receiver.hard.Term {
				c.fail("%s received term %d and stays in term %d", m.To, reply.Term, receiver.hard.Term) // §5.1
			}
		})
	}
}

// leader returns the live leader of the highest term; empty: there is none.
func (c *cluster) leader() NodeID {
	var leader NodeID
	var term Term
	for _, id := range c.ids {
		if s := c.nodes[id]; s.up && s.role == Leader && s.hard.Term > term {
			leader, term = id, s.hard.Term
		}
	}
	return leader
}

// propose gives a command to a node, which refuses it unless it leads.
func (c *cluster) propose(id NodeID, data string) {
	c.input(id, func(n *Node) Output {
		_, out, _ := n.Propose(c.now, []byte(data))
		return out
	})
}

// read starts a linearizable read.
func (c *cluster) read(id NodeID) {
	c.readID++
	floor := Index(0)
	for index := range c.committed {
		floor = max(floor, index)
	}
	c.reads[c.readID] = readCheck{id, floor}
	c.input(id, func(n *Node) Output { return n.Read(c.now, c.readID) })
}

// isolate cuts all links of a node, or restores them.
func (c *cluster) isolate(id NodeID, cut bool) {
	for _, other := range c.ids {
		c.faults.cut[[2]NodeID{id, other}] = cut
		c.faults.cut[[2]NodeID{other, id}] = cut
	}
}

// awaitLeader lets time pass until there is a leader other than not.
func (c *cluster) awaitLeader(d time.Duration, not NodeID) NodeID {
	c.t.Helper()
	leads := func() bool { leader := c.leader(); return leader != "" && leader != not }
	if !c.runUntil(d, leads) {
		c.fail("no leader within %v", d)
	}
	return c.leader()
}

// awaitCommit lets time pass until every live member has committed the leader's whole log and no change of members is
// running.
func (c *cluster) awaitCommit(d time.Duration) {
	c.t.Helper()
	ok := c.runUntil(d, func() bool {
		leader := c.leader()
		if leader == "" || c.nodes[leader].config().Changing() {
			return false
		}
		last := c.nodes[leader].log.last().Index
		for _, id := range c.nodes[leader].config().IDs() {
			s := c.nodes[id]
			if s.up && (s.commitIndex != last || s.log.last().Index != last) {
				return false
			}
		}
		return last > 0
	})
	if !ok {
		for _, id := range c.ids {
			c.t.Logf("%s (up %v, wiped %d): %+v", id, c.nodes[id].up, c.nodes[id].wipes, c.nodes[id].Status())
		}
		c.fail("no agreement within %v", d)
	}
}
