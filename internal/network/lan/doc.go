// Package lan gives each node a network namespace, and switches the packets between them.
//
// A veth pair joins each node to the caller's own namespace. The caller reaches every node through the kernel, so no fault disturbs
// scrapers; clients that faults must hit get a machine. That namespace does not forward. A packet from one node to another one therefore arrives only if the switch reads
// it from a packet socket and writes it to another one. The switch is in user space because many kernels have no netem, and only root may
// open tun.
//
// The switch knows which node began each flow (flows.go), so a fault can tell calls from replies. A packet first meets the faults that
// lose, slice or delay it, and then the cuts (switch.go). A [Network] translates
// the changes of package chaos into such faults (changes.go).
//
// A watcher can read the requests in the segments (watch.go). A fault at one of them takes over its connection (strike.go, hold.go),
// or answers a request and lets the connection go on (splice.go). Others act while a connection is idle (idle.go).
//
// A node can get another address (readdress.go). The caller and the clients then still call its first one, as they would call a published
// port, and the switch translates their packets (translate.go).
//
// The network has IPv4 only. Nothing leads to the outside: the switch rejects what a container sends along its default route.
package lan
