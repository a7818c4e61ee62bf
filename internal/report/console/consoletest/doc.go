// Package consoletest starts a cluster with a console for tests. It builds the programs from source.
package consoletest
