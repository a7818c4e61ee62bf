// Package local is the host that runs a node beside the harness: with its programs, its files and its loopback address. Other hosts
// build on it, because their processes are children of the harness, too.
//
//   - A process is all that it has started (family.go). None outlives the harness, even after a crash (launcher.go, sweeper.go).
//   - A node's ports are reserved whenever their process does not run (ports.go). A restarted node keeps its ports.
package local
