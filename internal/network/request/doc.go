// Package request describes the requests between nodes: who asked whom, what, when, and with which outcome. No part of such a record
// holds a password, a header or a body.
//
// Each folder with the name of a protocol implements [Protocol]. Package watch applies these to the segments of TCP, and a [Tally] sums up
// what it finds.
package request
