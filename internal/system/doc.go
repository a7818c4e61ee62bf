// Package system describes the systems that the harness can test. A system is a YAML file: how to start a node, how to see that it is
// ready, how clients reach it and, if it has them, its metrics and its state. docs/reference/system-file.md describes the format.
//
// [Parse] reads a file. [System.Node] returns the command line, the files and the addresses of one node: the texts of the file, with
// their placeholders replaced.
package system
