package load

import "context"

// Driver connects clients to a kind of system, such as etcd.
type Driver interface {
	// Kinds returns the operations that the system supports.
	Kinds() []Kind
	// Connect returns the Conn for one client. It sends nothing yet.
	Connect() Conn
}

// Conn is a client's access to the nodes of a system. It is used by one goroutine at a time.
type Conn interface {
	// Do makes one attempt to execute an operation at a node. If the outcome is OK, it has set the operation's results: Output,
	// Found, Swapped and, if the system has them, Revision, Index and Term; for a transaction, what each read in Micro returned.
	// It returns soon after ctx has ended.
	Do(ctx context.Context, node Node, op *Operation) Reply
	// Close closes the connections to all nodes.
	Close()
}

// Renewer is a Conn that is costly to replace. After an operation of unknown outcome, the load calls Renew instead of Close and Connect.
type Renewer interface {
	Conn
	// Renew makes sure that no later operation shares a session with the last one, or gets its response.
	Renew()
}

// Reply is the result of an attempt.
type Reply struct {
	Outcome Outcome // OK, Refused or Unknown
	Status  int     // HTTP status; 0: none
	Err     string  // why the outcome is not OK

	// Repeatable means that a write can be retried safely: if this attempt took effect, the retry changes nothing. Reads are always safe to
	// retry.
	Repeatable bool
	// Final means that a retry cannot succeed, for example because the request is not valid.
	Final bool
	// Prepared means that the attempt has only prepared the operation, for example by opening a session.
	Prepared bool
	// Local means that the attempt failed in the client, before any node was called: the client's program did not start or was not ready.
	Local bool
	// Invalid means that a response breaks the rules of the system's own protocol. Err says how.
	Invalid bool
	// AnyNode means that the driver has chosen the nodes itself, so the attempt is recorded without a node.
	AnyNode bool
	// Next is the URL of the node to try next, for example the leader. "": the client chooses.
	Next string
}
