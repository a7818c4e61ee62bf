// Package dashboards shows the clusters of running scenarios to the Prometheus of "make watch", each under its scenario's name.
//
// Prometheus needs up to ten seconds to notice a new target, and most scenarios are over by then. So a whole run is one target: a [Relay]
// that fetches the metrics of its present clusters at each scrape, and labels them as Prometheus would. It passes on only what
// the dashboards read, and adds the harness's own count of elections.
//
// scripts/watch leaves a file PID.pid in [Folder] while it runs. Without one, a run does nothing but look for it. Otherwise the relay
// writes its address there, in Prometheus's format for file_sd.
package dashboards
