// Package churn measures how restless the leadership of a Raft cluster is. It has the one definition of election churn:
//
//   - Counting begins with the cluster's first leader, because every cluster needs one election.
//   - Each later term is one election. If a node won it, it is a leader change, even if that node has led before. Otherwise it is an
//     election without a winner. Pre-votes begin no term.
//   - The cluster is without a leader while no node that is running and not frozen has that role. A leader that is cut off counts until
//     it steps down.
//
// A [Meter] takes what is seen of the nodes: their events in a scenario, their status in the console, and their metrics in "harness
// observe". The dashboard Elections has the same definition in PromQL, and test/monitoring compares them.
package churn
