// Package version says which source a program was built from.
//
// The go command records this when it builds in a git checkout. A build without git, or with -buildvcs=false, has the version "(devel)"
// and the revision "unknown".
package version
