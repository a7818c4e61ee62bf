// Blobwriter saves a Raft state with package blob, as the files "state" and "snapshot" in the folder that its argument names.
// TestWrite runs it inside the source of a release.
package main
