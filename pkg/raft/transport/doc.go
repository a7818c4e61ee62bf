// Package transport sends a replica's requests to its peers over package wire, and gives the replica the requests of its peers.
//
// Every request names the cluster, the sender, the receiver and the sender's data directory; see docs/raftnode/formats.md. A node
// rejects requests for another cluster or receiver with wrong_cluster or wrong_receiver.
//
// A replica needs the requests of a peer in the order in which they were sent, but net/rpc runs the requests of one
// connection concurrently. So each request waits (wire.Conn.Enter) until the replica has accepted the previous one.
// Replies may be sent in any order.
//
// Each peer has two connections: one for snapshot chunks, and one for all other requests. When a peer's last incoming
// connection for those other requests closes, the transport tells the replica. So followers notice the death of a leader within
// milliseconds.
//
// While a request arrives slowly, the receiver reports that to the sender, over its own connection for snapshots. This keeps the request
// from timing out, and stands in for the heartbeats that wait behind it.
//
// The transport finds a peer whose address has changed. It first dials the peer at the address in the peer's own requests, then at the one
// in the members' configuration, then at the one in Options.Peers. With Options.FixedPeers it dials only Options.Peers, so that a proxy
// can be put between any two nodes.
//
// With Options.Timing, the transport logs a member whose timeouts differ from this node's, and a peer whose replies keep arriving too late.
//
// With Options.Security, a node rejects requests whose sender is not the node that the connection's certificate names. Without it,
// everybody who can connect can vote.
package transport
