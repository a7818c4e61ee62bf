// Package localnodes has the names and addresses of a cluster that is started with --local. raftnode and chaosproxy must agree on them.
// Nodes are numbered from 1.
package localnodes
