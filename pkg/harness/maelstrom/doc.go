// Package maelstrom runs programs that were written for Maelstrom (https://github.com/jepsen-io/maelstrom): they read and write
// messages, one JSON object on a line, on standard input and output.
//
//	program ─ stdin, stdout ─ relay ─ package wire ─ fault proxy ─ relay ─ program
//	                            │                                   │
//	                            └────────────── Hub ────────────────┘
//	                                         │       │
//	                                      Clients  services
//
// A relay ([RunRelay]) is a process beside each program. It starts the program, sends it "init", and carries its messages to the other
// nodes. On the wire, a message is a request of MessagePack-RPC: the method is the type of the message, and the argument is its body. So
// the fault proxy can select messages by type and field. The response is empty and only says that the relay has the message. The relay
// never retries. If the proxy drops a message, it is lost, as in Maelstrom.
//
// The [Hub] runs in the harness. It carries messages between nodes, clients and the services that Maelstrom offers to nodes, such as
// lin-kv. The proxy does not see these.
//
// A [Client] calls nodes, and returns their errors as [*Error].
package maelstrom
