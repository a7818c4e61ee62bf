// Package machine gives each node a small machine of its own, made of Linux's namespaces. It needs no root.
//
// There are two levels. A site, which [Site] starts and [Settle] sets up, is this executable again in new user, network, process and mount
// namespaces. It is root there, it has no route to the outside, and all processes in it end when it ends. Within a site, [Start] makes a
// [Machine] around a network namespace of package lan: an identity (identity_linux.go), process ids, IPC and the folders that live in
// memory (memory_linux.go) of its own. Other files are shared. A [Host] boots one for a node, and another after each power loss.
//
// A machine's first process only holds the namespaces and reaps orphans. Commands enter through [Machine.Do] and stay children of the
// caller, which therefore signals them and reads their exit status as it does without machines.
//
// Whether a kernel allows all this shows only when it is tried: see [Probe].
package machine
