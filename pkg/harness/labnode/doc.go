// Package labnode builds a node from the Raft of a course's lab.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/launch/labnode].
package labnode
