// Package proxy is the network of nodes that share one machine: chaosproxy, with a link for every ordered pair of nodes and every peer
// port. Nodes can call each other past it, so it also looks for such ways (bypass.go). Its caller starts the proxy's process.
package proxy
