// Command benchproxy compares the speed of chaosproxy with that of no proxy, of a minimal Go proxy (io.Copy, which splices), and of
// Toxiproxy. `make bench-proxy` runs it.
//
// In: bin/chaosproxy, and the Go tool, which builds Toxiproxy. Out: Markdown on stdout, a table of medians and one of goals. The exit
// code is 0 even if a goal is missed, and 1 if a measurement fails.
//
// Each proxy is a process of its own. This process sends the load and also answers it. The proxies take turns, and ratios compare the
// values of one turn. So a busy machine slows all of them, and the ratios stay reliable.
package main
