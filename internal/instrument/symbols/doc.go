// Package symbols lists the functions of a program for Linux on amd64, under the names that they have in its source.
//
// Go's come from the table that its runtime needs, so they survive stripping (golang.go). Those of C, C++ and Rust come from the symbol
// tables (native.go). A function that the compiler has inlined everywhere has no entry.
package symbols
