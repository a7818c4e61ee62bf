// Package imagetest makes small images for tests, from texts and from programs of the host.
package imagetest
