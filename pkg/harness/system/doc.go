// Package system describes the systems that the harness can test. docs/reference/system-file.md describes their files.
//
// A new user does not need it, because package harnesstest reads the file. Its names are aliases of [whitewater/internal/system].
package system
