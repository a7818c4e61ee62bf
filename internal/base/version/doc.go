// Package version says which source a program was built from.
//
// The Makefile passes this to the linker. Without it, the package uses what the go command recorded, which knows only tags.
// A build that has neither has the version "(devel)" and the revision "unknown".
package version
