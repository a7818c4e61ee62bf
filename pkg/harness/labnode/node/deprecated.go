package node

// Main is [Run] for a lab whose handlers have the names from the Raft paper. It does not call methodsOf.
//
// Deprecated: Use [Run].
func Main[End, Persister, ApplyMsg any, R Raft](
	makeRaft func(peers []*End, me int, persister *Persister, applyCh chan ApplyMsg) R,
	newEnd func(call func(method string, args, reply any) bool) *End,
	newPersister func(state, snapshot []byte, save func(read func() (state, snapshot []byte))) *Persister,
	methodsOf func(raft any) any,
) {
	Run(Lab{Snapshots: true, Service: func(h Handlers) any { return h }}, makeRaft, newEnd, newPersister)
}

// Received does nothing.
//
// Deprecated: Requests arrive with their Go types.
func Received(args any) {}
