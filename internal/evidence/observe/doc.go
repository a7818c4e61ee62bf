// Package observe records what the processes of a cluster under test report: samples of their metrics and the events of
// their event logs (docs/raftnode/metrics.md). It keeps both unchanged, so that a stored run can be judged again.
//
//   - [Scraper] reads the /metrics page of every process at a fixed interval and on demand. A failed scrape is a [Sample] too,
//     with Err.
//   - [ReadEvents] reads a whole event log. [Follow] reads event logs while they grow.
//
// Checks must be able to rely on having seen everything. So a page that shows a series twice is an error, and so is an event log with a
// gap. Only the last line of an incarnation (one process of a node) may be damaged, because a kill can interrupt its write.
//
// All times are CLOCK_MONOTONIC nanoseconds, which processes on one machine can compare.
package observe
