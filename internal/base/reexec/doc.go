// Package reexec lets one executable be many programs. The harness starts itself again where Go cannot act between fork and exec: to enter
// namespaces, to set a seccomp filter, or to trace. Each package lists its [Helper] processes, and scenario.Main gathers the lists.
package reexec
