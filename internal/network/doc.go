// Package network is what lies between the nodes of a cluster, and carries out the faults of links.
//
// A [Network] takes faults as changes of package chaos. There are three:
//
//   - package proxy, in internal/cluster, leads TCP connections through chaosproxy, and can read their messages;
//   - package lan switches the packets between machines;
//   - package relay carries the messages of Maelstrom's nodes.
//
// Other code does not ask which one it has, but what it can do: see [Abilities]. A new network must pass conformance_linux_test.go.
package network
