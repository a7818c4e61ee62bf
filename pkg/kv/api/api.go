package api

// Service is the name of the RPC service. It is the prefix of each method's name, as in "KV.Get".
const Service = "KV"

// Args are the arguments of every method. The comment of a field says which methods use it.
type Args struct {
	Key   []byte `codec:",omitempty"`
	Value []byte `codec:",omitempty"` // Put, CompareAndSet, Append
	// Revision is the revision that the key must have. For CompareAndSet, 0 means that the key must not exist. For Delete, 0 matches any
	// revision.
	Revision uint64 `codec:",omitempty"`
	// Session and Sequence make a repeated write take effect only once. Both are 0 for a write without a session.
	Session  uint64 `codec:",omitempty"`
	Sequence uint64 `codec:",omitempty"`
	// Stale makes Get answer from this node's state, which may be old.
	Stale bool `codec:",omitempty"`
	// Token is used by Authenticate alone.
	Token string `codec:",omitempty"`
}

// Reply is the reply of every method. If Error is not empty, the node refused the request, and the other fields say more.
type Reply struct {
	Value    []byte `codec:",omitempty"` // Get
	Revision uint64 `codec:",omitempty"` // the key's revision; 0 if it does not exist
	Session  uint64 `codec:",omitempty"` // CreateSession
	// Index and Term are the position of the write's entry. For Get, Index is the last entry that the node had applied.
	Index uint64 `codec:",omitempty"`
	Term  uint64 `codec:",omitempty"`
	// Replayed is true if this write was already applied in the session. The reply then holds the first result.
	Replayed bool `codec:",omitempty"`

	Error   string `codec:",omitempty"` // a stable code, as in the HTTP API
	Message string `codec:",omitempty"` // what is wrong, and the remedy
	Unknown bool   `codec:",omitempty"` // the request may have had an effect, or may still have one
	Leader  string `codec:",omitempty"` // the client address of the leader, if Error is not_leader
}
