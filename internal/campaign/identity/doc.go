// Package identity finds the programs and files that make up a system, and digests their contents.
//
// It reads every text of the system file. It follows paths, patterns and folders, the programs of commands, and the code that a script
// names beside itself. It does not see what a program finds in other ways, such as an installed library.
package identity
