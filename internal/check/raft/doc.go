// Package raft checks the promises of Raft in the nodes' event logs, metrics and final logs, and in the messages that the proxy saw.
//
// Each check is in a file with its name, and checks.go lists them. The other files hold what several checks use:
//
//	node_log.go       a node's Raft log, rebuilt from its events
//	committed.go      which entries were committed
//	processes.go      events and samples of each process of a node
//	configuration.go  members and majorities
//	connectivity.go   which nodes could reach each other, and when
//	samples.go        what to keep of the samples of a long run
//	result.go         events as evidence
package raft
