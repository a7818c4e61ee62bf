// Desk is an API whose writes do not look like writes, with its test.
package main
