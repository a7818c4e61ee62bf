// Package live tests single runs of real raftnode clusters, and how their folders and those of the releases are judged again.
package live
