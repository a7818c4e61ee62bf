// Readable refuses two habits that make Go hard to read: an assignment to an outer variable in the header of an if, and && beside ||
// without brackets. scripts/lint-new calls it with the new files.
//
//	go run ./scripts/readable -- FILE...
package main
