// Glomers is one node for all six challenges of the Gossip Glomers (https://fly.io/dist-sys/). The type of a request says which is meant.
//
// Broadcasts and transactions are kept in memory, and spread by gossip. The counter lives in seq-kv and the logs in lin-kv, so these two
// also survive a kill.
package main
