package api

// LeaderArgs is the argument of Leader, which asks a node who leads.
type LeaderArgs struct {
	// After makes the node wait, for up to half a second, until it knows the leader of a later term.
	After uint64 `codec:",omitempty"`
}

// LeaderReply is the reply to it. No majority has confirmed it, so it may be out of date.
type LeaderReply struct {
	Node   string `codec:",omitempty"` // id of the node that replies
	Leads  bool   `codec:",omitempty"` // that node is the leader
	Leader string `codec:",omitempty"` // the leader's client address; empty: none is known
	Term   uint64 `codec:",omitempty"` // the leader's term; 0: none is known
}
