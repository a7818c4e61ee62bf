// Package kv checks that a key-value store loses no acknowledged write and executes none twice. It also puts operations on keys into words.
package kv
