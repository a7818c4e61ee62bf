// Package raft checks the promises of Raft in the nodes' event logs, metrics and final logs, and in the messages that the proxy saw.
//
// Each check is in a file with its name.
package raft
