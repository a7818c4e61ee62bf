// Package protocols lists the protocols that have a parser. Code outside their folders asks it what a request or a reply means.
package protocols
