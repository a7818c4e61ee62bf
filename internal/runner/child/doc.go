// Package child starts a process in namespaces of its own, which can make machines, and carries the messages between it and its parent.
// All processes that the child starts end with it.
//
// The parent calls [Start], and the child [Accept]. They exchange lines of JSON over the child's standard input and output:
//
//	parent to child   one request, then any answers and an interruption
//	child to parent   reports
//
// The callers define these three. If the parent's messages end, the child ends at once.
package child
