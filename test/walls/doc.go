// Package walls tests the source itself: which package may import which, the size of files, package comments and a few habits.
package walls
