// Package runfoldertest gives tests the run folders that releases of the harness wrote. Each is one short run, without the nodes' data
// directories and without its report. A new release adds its own; the old ones never change.
package runfoldertest
