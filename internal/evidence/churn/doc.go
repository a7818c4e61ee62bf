// Package churn measures how restless the leadership of a Raft cluster is. It has the one definition of election churn:
//
//   - Counting begins with the cluster's first leader, because every cluster needs one election.
//   - Each later term is one election. If a node won it, it is a leader change, even if that node has led before. Otherwise it is an
//     election without a winner. Pre-votes begin no term.
//   - The cluster is without a leader while no node that is running and not frozen has that role. A leader that is cut off counts until
//     it steps down.
//
// A [Meter] takes the nodes' events in a scenario, and is exact. A [Watcher] scrapes their metrics, for the console and "harness observe".
// It counts with the nodes' own counters, and gives bounds for what only samples can tell. The dashboard Elections has the same
// definition in PromQL, and test/monitoring compares them all.
package churn
