// Command harness runs scenarios: it starts a cluster behind a fault proxy, puts load and faults on it, and checks what the
// nodes did. docs/reference/commands.md describes its commands and flags.
//
// Exit codes: 0 pass, 1 fail, 2 unknown or interrupted, 3 usage, 4 an error of the harness itself.
package main
