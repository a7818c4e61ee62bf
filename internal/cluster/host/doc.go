// Package host says where a node runs. A [Host] finds the node's programs, starts them, runs commands, and gives addresses and files.
//
// Package local runs a node beside the harness, package machine gives it namespaces of its own, and package container an image too.
// Each node has its own host, which package cluster chooses in hosts.go. Every kind of host must pass conformance_test.go.
package host
