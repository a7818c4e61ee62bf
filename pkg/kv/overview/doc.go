// Package overview describes a whole cluster: the state of each member, whether there is a quorum, and what is wrong.
//
// In: the members of the cluster, and the [State] that each of them reports. Out: a [Cluster] with sentences about each problem. It is
// the JSON of GET /v1/nodes, the table of "raftnode status", and a node's page for browsers.
//
// [Cluster.Judge] reports a quorum only if a majority of the voters name the same leader in the same term, and that node reports that it is
// the leader. So a leader that has lost its followers is not mistaken for one that can commit.
//
// "raftnode status" and "harness observe" both show Problems, and pass only a cluster for which [Cluster.Works] holds.
//
// The package sends no requests. A node asks its peers (package kv), and [Merge] joins what several nodes have found out.
package overview
