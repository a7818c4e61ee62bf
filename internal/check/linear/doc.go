// Package linear checks that each key of a key-value store is linearizable, and finds the smallest part of a history that is not.
package linear
