// Command chaosproxy is a TCP fault proxy with Toxiproxy's control API; see docs/proxy/chaosproxy.md. Its subcommand ctl controls a running
// one; see docs/proxy/chaosproxy.md.
//
// It prints one line, "ready api=HOST:PORT", once the control API and all configured links are listening. SIGTERM and SIGINT end it. Exit
// codes: 0 ended by a signal, 1 failed while running, 3 bad flags, a bad config file, or a port that is not available.
package main
