//go:build !linux

package waits

// Of returns one wait about which nothing is known.
func Of(int) []Wait { return []Wait{{}} }
