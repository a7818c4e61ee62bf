package sim

// The names of checks. The first five are Figure 3's.
const (
	ElectionSafety     = "ElectionSafety"
	LeaderAppendOnly   = "LeaderAppendOnly"
	LogMatching        = "LogMatching"
	LeaderCompleteness = "LeaderCompleteness"
	StateMachineSafety = "StateMachineSafety"

	VoteOnce        = "VoteOnce"
	TermMonotonic   = "TermMonotonic"
	TermAdopted     = "TermAdopted"
	CommitMonotonic = "CommitMonotonic"
	CommitMajority  = "CommitMajority"
	Durability      = "Durability"
	StorageRecovers = "StorageRecovers"
	OneHistory      = "OneHistory"
	ExactlyOnce     = "ExactlyOnce"
	Acknowledged    = "Acknowledged"
	FreshReads      = "FreshReads"
	Linearizable    = "Linearizable"
	HeartbeatLimit  = "HeartbeatLimit"
	Liveness        = "Liveness"
	Calm            = "Calm"
	Convergence     = "Convergence"
	NoPanic         = "NoPanic"
	Deterministic   = "Deterministic"
)

// Check is a property that every run is checked for.
type Check struct {
	Name string
	Says string
	When string // when the property is checked
}

// Checks lists all checks.
var Checks = []Check{
	{ElectionSafety, "at most one node leads a term (§5.2)", "a node becomes leader"},
	{LeaderAppendOnly, "a leader never removes entries from its own log (§5.3)", "each input"},
	{LogMatching, "entries with the same index and term are equal, and so are all entries before them (§5.3)", "each entry that is written to a disk"},
	{LeaderCompleteness, "a leader has every entry that was committed before; no committed entry is removed; only entries of the leader's own term commit by counting (§5.4)", "a node becomes leader, each input, each commit"},
	{StateMachineSafety, "every node applies the same committed entry at an index, with the same effect and the same state afterwards (§5.4.3)", "each applied entry; whole states at every sixteenth index where batches end, after each restore, at the end"},
	{VoteOnce, "a data directory votes for one candidate per term, also after a restart (§5.2)", "each vote that is sent or counted"},
	{TermMonotonic, "a node's term never falls, also after a restart (§5.1)", "each input, each start"},
	{TermAdopted, "a node that receives a higher term enters it (§5.1)", "each reply"},
	{CommitMonotonic, "commit and applied index never fall within a process", "each input"},
	{CommitMajority, "what a leader commits is on the disks of a majority of its configuration", "each commit of a leader"},
	{Durability, "a restarted node still has its term, its vote and the entries that it acknowledged", "each start"},
	{StorageRecovers, "a node starts and runs unless its disk fails", "each start, each write"},
	{OneHistory, "a node takes nothing from a cluster that was founded apart from its own, and reports it; a founder that is shown to have lost its directory stops for good; a founder founds nothing while another that it names runs in another cluster", "each message between two clusters, each report, the end"},
	{ExactlyOnce, "an operation of a session takes effect at one index only, however often it is repeated; a live session is never forgotten", "each applied entry, each reply"},
	{Acknowledged, "an operation that was reported as done took effect at a committed index, with the reported result; a refused one did not", "each reply"},
	{FreshReads, "a read sees everything that was committed when it began (§8)", "the end of each read"},
	{Linearizable, "some order of all operations explains all results, each operation taking effect between its call and its return", "once, at the end"},
	{HeartbeatLimit, "no node sends a peer more than ten heartbeats in any second", "each heartbeat"},
	{Liveness, "a healed majority commits something in time, whatever the other nodes do", "after the faults"},
	{Calm, "a healed majority loses its leader at most once, whatever the other nodes do; not checked without pre-vote (thesis §4.2.3, §9.6)", "after the faults"},
	{Convergence, "when all nodes are healed, they apply the same entries, the configuration has their addresses, and every client gets its reply", "the end"},
	{Deterministic, "two runs of a plan are equal", "after the second run"},
	{NoPanic, "no node panics or reports a broken invariant", "each input"},
}
