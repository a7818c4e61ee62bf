// Package link moves bytes and messages between clients and upstreams, through the active faults.
//
// In: listeners, and a Policy for each Link. Out: connections to the link's upstream, events and metrics. A link has one of two
// protocols:
//
//   - Bytes: the kernel copies (splice) while no toxic is active; otherwise the bytes pass through a chain of toxics.
//   - MsgpackRPC: each stream is cut into frames, so that faults can act on whole requests and responses. The ids of requests are
//     translated, so that a copy of a request has an id of its own. Frames that came with one read are sent with one write.
//     Connections with TLS are forwarded as bytes.
//
// # Invariants
//
//  1. Publish replaces the policies of all links atomically. No decision mixes old and new policies.
//  2. A frame is forwarded completely or not at all, unless its receiver goes away. Whether it passes is decided when its first
//     byte is written.
//  3. Bytes arrive in order, unless a fault drops them. When one direction ends, the other one stays open.
//  4. Enforce, ResetConnections and Publish wait for no connection.
//
// # Goroutines
//
//	goroutine                        waits for                               ended by
//	accept loop, one per listener    a connection                            the listener's end
//	pump, two per connection         its source, a due time, an interrupt    the end of both streams, a fault, the connection's end
//
// An interrupt makes a pump look at the current policy. It sets the read deadline into the past and signals pump.notified.
// Only the pump writes to its destination. The upstream pump dials the upstream, within Options.DialTimeout.
//
// Lock order: Link.mu, conn.mu, then the locks of events, faults and triggers.
//
// An Observer sees each frame as its sender sent it, before any fault. The package does not know what the messages mean.
package link
