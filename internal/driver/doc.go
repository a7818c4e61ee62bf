// Package driver has what the drivers share. Each driver is a package below this one. It implements [load.Driver], perhaps also [Asker]
// and [Inspector], and describes itself in an [Entry].
//
// Two packages below are no drivers: registry lists them, and drivertest checks one.
//
// # Outcomes
//
// A driver reports an outcome only if it is certain. Refused means that the operation has no effect, now or later: nothing was sent, or
// the system says so. If a response is missing or not clear, the outcome is unknown.
package driver
