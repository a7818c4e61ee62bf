// Package labnode lets the harness test a Raft implementation written for a course's lab (MIT's 6.824 and 6.5840, 2018 to 2026).
//
// [Build] compiles a program from the lab's package raft and from package node, without a change to any file of the lab:
//
//   - The program's own module is in a temporary folder. It requires the lab's module, which stays where it is and keeps its own version of
//     the Go language. A lab from before 2021 is no module, so its packages are copied into one (layout.go).
//   - Go's -overlay replaces two files of the lab by edited copies (edit.go): in labrpc, ClientEnd.Call calls another process, and the
//     persister writes to the disk before it returns. The compiler's messages and stack traces still have the user's files and lines.
//
// The lab's packages differ from year to year. find.go finds them by the signature of Make. The names of RPCs and their fields are the
// student's choice. names.go recognises them by their types and use, and the nodes send them under the names from the Raft paper.
package labnode
