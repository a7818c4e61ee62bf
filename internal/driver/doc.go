// Package driver has what the drivers share. Each driver is a package below this one. It implements [load.Driver], perhaps also [Asker]
// and [Inspector]. Its [Entry] makes it, and its [Description] says what a system file may ask of it.
//
// Four packages below are no drivers:
//   - registry has the descriptions. It links no client library, so every layer that reads a system file can import it.
//   - builtin has the entries, and links all client libraries.
//   - released connects the two for programs that were written against a release.
//   - drivertest checks one driver.
//
// # Outcomes
//
// A driver reports an outcome only if it is certain. Refused means that the operation has no effect, now or later: nothing was sent, or
// the system says so. If a response is missing or not clear, the outcome is unknown.
package driver
