// Package keyless checks the histories of systems without keys: echoes, unique ids and a shared set.
package keyless
