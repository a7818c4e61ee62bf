package protocol

// Output is the result of one input. The caller owns the slices, but the entries in them are shared: do not write to
// them. Record Events before sending, because the messages may depend on them.
type Output struct {
	Persist  *Persist  // nil: nothing to save
	Send     []Message // can be sent now: everything that they acknowledge is durable
	Reads    []ReadResult
	Chunks   []Chunk // parts of a leader's snapshot to store; report each to Node.ChunkStored
	Transfer *TransferResult
	Change   *ChangeResult
	Events   []Event
	Err      error // not nil: the node must stop; see ErrDiverged and ErrOtherDirectory
}

// ReadResult ends the read that was begun with the same id. If Err is nil, serve the read from a state machine that has
// applied Index.
type ReadResult struct {
	ID    uint64
	Index Index
	Lease bool  // a lease replaced the confirmation by a majority
	Err   error // ErrNotLeader or ErrNoLeader
}

// TransferResult ends a transfer of leadership. If Err is nil, this node does not lead any more.
type TransferResult struct {
	To  NodeID
	Err error // ErrTransferFailed
}

// ChangeResult ends a change of members. If Err is nil, the final configuration of the change is committed.
type ChangeResult struct {
	Err error // ErrCanceled or ErrNotLeader. After ErrNotLeader, the next leader continues the change if its log has it
}

// Chunk is a part of a leader's snapshot on its way to storage.
type Chunk struct {
	Meta   SnapshotMeta
	Offset int64
	Data   []byte

	reply Message // without a body: where the reply goes
	term  Term    // the term in which the chunk arrived
}

// emit adds an event to the output.
func (n *Node) emit(e Event) { n.out.Events = append(n.out.Events, e) }

// newRequestID returns a new number for a request of this node.
func (n *Node) newRequestID() uint64 {
	n.lastRequestID++
	return n.lastRequestID
}

// send sends a request that depends on no unsaved state.
func (n *Node) send(to NodeID, requestID uint64, body Body) {
	body = n.withLineage(to, body)
	n.out.Send = append(n.out.Send, Message{From: n.opts.ID, To: to, RequestID: requestID, Body: body})
}

// sendWithTerm sends a message that depends only on the present term and vote, once these are durable. The message does not wait
// for entries that are still being written.
func (n *Node) sendWithTerm(to NodeID, requestID uint64, body Body) {
	n.sendWhenTermDurable = append(n.sendWhenTermDurable, Message{From: n.opts.ID, To: to, RequestID: requestID, Body: body})
}

// sendDurable sends a message once everything that changed up to the end of this input is durable.
func (n *Node) sendDurable(to NodeID, requestID uint64, body Body) {
	n.sendWhenDurable = append(n.sendWhenDurable, Message{From: n.opts.ID, To: to, RequestID: requestID, Body: body})
}

// take ends an input and returns its output.
func (n *Node) take() Output {
	n.forgetForeign()
	n.out.Persist = n.issue()
	n.sendOrHold(n.disk.hardIn, n.sendWhenTermDurable)
	n.sendOrHold(n.disk.issued, n.sendWhenDurable)
	n.sendWhenTermDurable, n.sendWhenDurable = n.sendWhenTermDurable[:0], n.sendWhenDurable[:0]
	n.log.release(n.appliable(), n.opts.LogMemoryBytes)
	out := n.out
	n.out = Output{}
	return out
}
