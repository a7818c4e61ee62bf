// Command generate bundles the scripts of the report into one file:
//
//	go run . -out ../bundle.js
//
// The bundle is committed. It begins with a hash of what it was made from, so that a test of package page notices when it is stale.
//
// This is a module of its own so that the main one does not require esbuild.
package main
