// Package stream names the two directions of a connection, as Toxiproxy does.
package stream
