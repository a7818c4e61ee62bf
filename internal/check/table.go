package check

// Ranks that several checks share. A wrong answer or a broken rule tells more than an exit, and an exit more than the time-outs that may
// follow from it.
const (
	RankOther = 20 + iota // after the failures that are easiest to understand
	rankExit
	rankAlarm
	rankVague
	rankWait
)

// Rows returns every check. Causes stand before their consequences: of several findings that make a run unknown, the first is its reason.
func Rows() Table { return append(rowsOfTheRun(), rowsOfTheWorkload()...) }

func rowsOfTheRun() Table {
	return Table{
		{"instruments", Precondition, Harness, rankWait, "", "the tracer and the disk model work until the end"},
		{"node-exit", Crash, Programs, rankExit, "", "no node exits by itself"},
		{"proxy-exit", Precondition, Harness, rankWait, "", "the proxy runs until the end"},
		{"node-faults", Precondition, Harness, rankWait, "", "a paused or dead node shows no sign of life"},
		{"link-faults", Precondition, Harness, rankWait, "", "no traffic gets past a network fault, and none is lost without one"},
		{"system-file", Precondition, Harness, rankWait, "", "every operation of the system file works"},
		{"steady-state", Precondition, Harness, rankWait, "", "the faults meet services that have begun to serve or to work"},
		{"node-restart", Liveness, Harness, rankWait, "", "every node starts again"},
		{"start", Liveness, Harness, rankWait, "", "the cluster starts and elects a leader"},
		{"timeline", Liveness, Harness, rankWait, "", "every step of the scenario works in time"},
		{"recovery", Liveness, Harness, rankWait, "", "all nodes catch up after the faults"},
		{"healthy", Liveness, Harness, rankWait, "", "the system is healthy again after each fault"},
		{"power", Precondition, Harness, rankWait, "", "a loss of power removes everything that was not synced"},
		{"trigger", Precondition, Harness, rankWait, "", "every trigger can make its changes"},
		{"final-reads", Liveness, Harness, rankWait, "", "every key can be read at the end"},
		{"write-outage", Liveness, Harness, rankWait, "", "a transfer of leadership hardly interrupts writes"},
		{"elections", Liveness, Harness, rankWait, "", "there are as many elections as expected"},
		{"clean-stop", Liveness, Harness, rankWait, "", "every node stops cleanly"},
		{"node-log", Precondition, Harness, rankWait, "", "the log of every node can be read"},
		{"event-log", Precondition, Harness, rankWait, "", "the events of every node are complete"},
		{"proxy", Precondition, Harness, rankWait, "", "the proxy answers"},

		{"node-output", Crash, Programs, rankAlarm, "", "no node prints a panic or a failed assertion"},
		{"assertions", Safety, Programs, 11, "", "no assertion inside a program is false"},
		{"test-command", Safety, Commands, 12, "", "every test command succeeds, and at least one checks the system"},
		{"metrics", Safety, Metrics, 13, "", "the metrics keep the rules of the system file"},
		{"lost-writes", Safety, Requests, 14, "", "what a client has read is still there after the faults"},
		{"doubled-writes", Safety, Requests, 15, "", "one request of a client is committed only once"},
	}
}

func rowsOfTheWorkload() Table {
	return Table{
		{"durability", Safety, Answers, 1, "keys", "no acknowledged write is lost"},
		{"linearizability", Safety, Answers, 2, "keys", "each key behaves like a single copy that executes one operation at a time"},
		{"exactly-once", Safety, Answers, 3, "keys", "a write takes effect once, however often it is retried"},
		{"set", Safety, Answers, 4, "", "in the end every node has every acknowledged element, and none that was not added"},
		{"logs", Safety, Answers, 5, "", "each message has one offset in its log, and polls return all acknowledged messages in that order"},
		{"unique-ids", Safety, Answers, 6, "", "no id is returned twice"},
		{"echo", Safety, Answers, 7, "", "a response contains what the client sent"},
		{"sequential", Safety, Answers, RankOther, "", "all operations must fit into one order that keeps the order of each session"},
		{"values", Safety, Answers, RankOther, "", "reads must show only what was written, each append once"},
		{"read-your-writes", Safety, Answers, RankOther, "", "a session must read its own writes, or later ones"},
		{"monotonic-reads", Safety, Answers, RankOther, "", "a session must never read an older state than it has read before"},
		{"counter", Safety, Answers, RankOther, "", "a counter must have every acknowledged addition once, and none that was not made"},
		{"lock", Safety, Answers, RankOther, "", "fencing tokens must rise, and a lock must have one holder until it is released or its lease can have run out"},
		{"queue", Safety, Answers, RankOther, "", "every acknowledged message must be delivered, as often and in the order that the system promises, and no other"},
		{"isolation", Safety, Answers, RankOther, "", "transactions must be isolated as the system promises"},
		{"commits-kept", Safety, Answers, RankOther, "", "the final reads must show the effect of every committed transaction"},
		{"bank", Safety, Answers, RankOther, "", "the balances of all accounts must add up to 0"},
		{"responses", Safety, Answers, rankVague, "", "every response follows the rules of the protocol"},
		{"convergence", Liveness, Answers, RankOther, "", "after the faults, all replicas must come to agree"},
		{"availability", Liveness, Answers, RankOther, "", "the demanded share of the requests must succeed in time, and no outage may exceed its limit"},
		{"failover", Liveness, Answers, RankOther, "", "after the loss of one node, every key must be served again within the promised time"},

		{"election-safety", Safety, Protocol, 8, "", "at most one leader is elected in a term"},
		{"vote-once", Safety, Protocol, 9, "", "a node votes for at most one candidate in a term, also after a restart"},
		{"state-machine-safety", Safety, Protocol, 10, "", "no two nodes apply different entries at the same index"},
		{"heartbeat-rate", Safety, Protocol, RankOther, "", "no node sends a peer more than ten heartbeats in any second"},
		{"heartbeat-agreement", Safety, Protocol, RankOther, "", "a node and the proxy count the same heartbeats"},
		{"commit-monotonic", Safety, Protocol, RankOther, "", "the commit index of a process never decreases"},
		{"applied-behind-commit", Safety, Protocol, RankOther, "", "an entry is in the log before it is committed, and committed before it is applied"},
		{"term-monotonic", Safety, Protocol, RankOther, "", "the term of a node never decreases, also after a restart"},
		{"commit-rule", Safety, Protocol, RankOther, "", "a leader counts replicas only to commit entries of its own term"},
		{"log-matching", Safety, Protocol, RankOther, "", "logs that hold an entry with the same index and term are identical up to that entry"},
		{"leader-completeness", Safety, Protocol, RankOther, "", "a leader's log holds every entry that was committed in earlier terms"},
		{"membership", Safety, Protocol, RankOther, "", "members change by joint consensus, and majorities are those of the current configuration"},
		{"stale-leader", Safety, Protocol, RankOther, "", "a leader steps down when it learns of a higher term"},
		{"witness", Safety, Protocol, RankOther, "", "no message on the wire breaks a rule of Raft"},
		{"witness-agreement", Safety, Protocol, RankOther, "", "the nodes' events contain every vote and leader seen on the wire"},
		{"traffic-agreement", Safety, Protocol, RankOther, "", "no node received more messages than the proxy forwarded to it"},
		{"commit-progress", Liveness, Protocol, rankVague, "", "the commit index advances while a majority is connected and clients write"},

		{"load", Precondition, Answers, rankVague, "", "enough operations succeeded, and the faults had an effect"},
	}
}
