// Package redis reads RESP2 and RESP3, with pipelines. The parsers of clients hold a whole value in memory, so it has its own.
package redis
