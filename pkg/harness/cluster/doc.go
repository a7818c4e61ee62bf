// Package cluster runs the processes of a cluster under test.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/cluster].
package cluster
