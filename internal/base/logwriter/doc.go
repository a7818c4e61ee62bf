// Package logwriter keeps a log from stopping the server that writes it.
//
// While the destination works, a [Writer] is synchronous, so a crash loses no line. When the destination stalls, lines wait in a bounded
// queue. Lines that do not fit, or that the destination refuses, are dropped and counted. [Standard] does this for stdout and stderr.
package logwriter
