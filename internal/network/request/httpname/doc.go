// Package httpname names the requests of HTTP/1 and HTTP/2: by their method and path, and by the operation of GraphQL or JSON-RPC.
package httpname
