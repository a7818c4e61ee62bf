// Package uptime holds the requests of a load to a scenario's limits: a share of successes, a latency and a longest outage.
package uptime
