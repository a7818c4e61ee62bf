// Package publish opens the published ports of a system on 127.0.0.1, and forwards TCP connections and UDP packets to its nodes. The
// caller decides in which network namespace the ports open, and by which way the nodes are called.
package publish
