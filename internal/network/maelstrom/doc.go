// Package maelstrom runs programs that were written for Maelstrom (https://github.com/jepsen-io/maelstrom): they read and write
// messages, one JSON object on a line, on standard input and output.
//
// A relay ([RunRelay]) is a process beside each program. It starts the program, and sends it "init" and "topology". The [Hub] runs in the
// harness. It carries messages between nodes, clients and the services that Maelstrom offers, such as lin-kv. A [Client] calls nodes, and
// returns their errors as [*Error].
//
// Messages between nodes take one of two ways. The first passes the fault proxy, which can select messages by type and field:
//
//	program ─ relay ─ package wire ─ fault proxy ─ relay ─ program
//	            └─────────────── Hub ────────────────┘
//
// On the wire, a message is a request of MessagePack-RPC: the method is the type of the message, and the argument is its body. The response
// is empty and only says that the relay has the message. The relay never retries. If the proxy drops a message, it is lost.
//
// The second is a [Network], which knows only latency and cut links, as Maelstrom's does. Each relay hands it the pipes of its program, so a
// message passes no other process. That is what lets many nodes run on a few cores without becoming slower:
//
//	program ─ Network ─ program
package maelstrom
