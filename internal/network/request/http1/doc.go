// Package http1 reads HTTP/1.0 and HTTP/1.1, with pipelines.
package http1
