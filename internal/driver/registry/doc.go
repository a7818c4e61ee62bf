// Package registry connects the clients of package load to systems. [New] returns the driver that a [Spec] names. The drivers are packages
// below internal/driver, and table.go lists them.
package registry
