// Package up keeps a cluster up for `harness up`, with a console and metrics, or for `harness test --hold`. It reaches that cluster for
// `exec`, `logs`, `node`, `load` and `down`. The runner starts its nodes and clients, as for any run.
//
// Nodes on machines need a child process in namespaces of its own. It inherits the sockets on which the user reaches it.
package up
