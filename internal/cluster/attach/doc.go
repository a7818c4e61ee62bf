// Package attach lets other processes of the same user reach a running cluster, whose nodes may be in namespaces that they cannot enter.
// They can run a command in a node, and connect to its ports.
//
// The process that owns the cluster serves an abstract Unix socket. Each connection carries one request. The server replies with open
// files: the pipes or the terminal of a command, or a connected socket. So no data passes through the server, and no node gets the user's
// own terminal.
//
// An abstract socket has no file that a node could mount, and no permissions. Both ends ask the kernel for the other's user instead.
package attach
