// Package schemas holds the JSON Schemas of system files and scenario files, with which editors complete and check them.
//
// They are made from the Go types, the parsers, and the descriptions in system.keys and scenario.keys. So are the tables of keys in
// docs/reference. To rewrite both, run go generate ./test/reference.
package schemas
