// Package api defines the messages of the client protocol: MessagePack-RPC on a node's client port. The service of package kv
// answers them, and package client sends them. docs/raftnode/client-api.md describes the protocol for clients in other languages.
//
// A node authenticates a connection with [Admit], and a client sends its token with [Introduce].
package api
