// Package tls tells the data of a connection with TLS from what TLS itself sends. It decrypts nothing: it goes by the types, the lengths
// and the order of the records. The connection is still recorded as turns.
package tls
