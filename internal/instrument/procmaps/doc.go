// Package procmaps reads which files a process has mapped. Unlike procfs, it keeps the spaces in their paths.
package procmaps
