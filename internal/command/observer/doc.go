// Package observer is the command "harness observe". It judges a raftnode cluster that the harness has not started.
//
// It asks the nodes who they are, scrapes their metrics for a while, and runs those checks of package raft that need no event log.
// The problems of the cluster at the end are those that "raftnode status" names: see package overview.
//
// It does not know which faults are active. So only a broken safety rule is a failure, and a cluster that makes no progress is unknown.
package observer
