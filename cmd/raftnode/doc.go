// Raftnode runs one node of a cluster: Raft with its log on disk, the replicated key-value store, and the HTTP API.
// docs/raftnode/raftnode.md explains its flags, and docs/raftnode/client-api.md its API.
//
// # Start and stop
//
// [run] reads the settings. [start] opens the listeners and the data directory, starts the replica, and prints the line
// "ready rpc=HOST:PORT http=HOST:PORT". SIGTERM and SIGINT stop the node after the requests in progress. SIGHUP reloads the tokens and
// the certificates.
//
// # Commands
//
// If the first argument is not a flag, it names a command, and no node starts. [commands] lists them: clients of a running cluster, such as
// "raftnode status" (docs/raftnode/raftnode.md), and tools for the files of a stopped node, such as "raftnode inspect". Their exit codes
// are 0 done, 1 refused or failed, and 3 wrong arguments.
//
// # Exit codes
//
//	0  stopped by a signal
//	1  a failure while running, or a damaged log
//	3  wrong settings, or a data directory that belongs to another node
//
// # Output
//
// Stdout gets the ready line and changes of role, leader and members. Stderr gets the log.
package main
