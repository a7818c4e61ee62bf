// Package chaos is a TCP fault proxy: a Server, the changes that can be made to it, its control API, and a Client for that API.
//
//	server := chaos.NewServer(chaos.Options{})
//	link, err := chaos.Do(ctx, server, chaos.Create{Name: "n1->n2", Upstream: "127.0.0.1:7102", Enabled: true})
//	_, err = chaos.Do(ctx, server, chaos.AddToxic{Link: "n1->n2", Toxic: chaos.Toxic{Type: toxic.Latency, …}})
//
// The API calls a link a proxy, as Toxiproxy does.
//
// A Change is a type with its own Validate and effect, such as Create, AddToxic, Partition or Reset. kinds.go lists all of them once.
// That list defines the routes and the JSON of the control API, the requests of the Client, and the changes that batches and triggers
// can make.
//
// The proxy has these parts, from the bottom up:
//
//	stream          the two directions of a connection
//	random, match   random decisions as a hash; expressions over a message's body
//	socket, toxic   copies in the kernel; faults of bytes
//	fault, trigger  faults of whole messages; which messages cause changes
//	event           what happened, for readers
//	process         which process opened a connection
//	link            connections, and how bytes and messages flow through the faults
//	chaos           the control state, its changes and the API
//	record, ctl     records and replays; the command line
//
// # Invariants
//
//  1. A step is a set of changes that take effect on all links at one moment, or not at all (step.go).
//  2. No change waits for a connection. Server.mu is held only to change memory, to bind and to listen.
//  3. Requests that Toxiproxy supports use its paths, fields, texts and status codes, so its clients work.
//
// Lock order: Server.mu, then the locks of package link. A trigger makes its changes without holding a lock.
//
// The proxy needs Linux (splice, and sockets that are bound without listening). It does not know what messages mean; package witness does.
package chaos
