// Package process finds the process that has opened a local TCP connection, and the name that a user gave to it.
//
// In: the two addresses of a connection, and a Table of named processes. Out: the Process, and its name.
//
// A Finder asks the kernel for the inode of the client's socket (netlink, INET_DIAG). The process with that inode in /proc/PID/fd is
// the client. This needs no privileges for processes of the same user. Processes of other users, of other containers and of other
// machines are not found.
//
// It needs Linux. On other systems it compiles, but Read and Finder.Caller return ErrUnsupported.
package process
