// Package http2 reads HTTP/2 without TLS, and gRPC. A stream is one request, however many messages it carries.
package http2
