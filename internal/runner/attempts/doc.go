// Package attempts carries out the steps that have the key "attempt": with the load at rest, one fault meets one run of the suite.
// It makes the further runs that package attempt asks for, and records them all.
package attempts
