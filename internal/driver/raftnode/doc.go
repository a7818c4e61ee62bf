// Package raftnode is the driver of raftnode's HTTP API (docs/raftnode/client-api.md).
//
// Writes belong to a session, and each session has one write at a time. A retry has the sequence number of the first attempt, so that it
// cannot take effect twice.
package raftnode
