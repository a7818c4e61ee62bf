// Package checkers says which checks judge a workload. It is apart from package workload, so that the packages which only describe a
// run link no checker. A change to a checker then leaves their tests in Go's cache.
package checkers
