package cluster

import (
	"os"
	"path/filepath"
	"slices"
)

// Receives reports whether a node runs and has a part of a leader's snapshot. The key `receiving` of the system file names the file that
// shows this.
func (c *Cluster) Receives(id string) bool {
	nodes, err := c.find([]string{id})
	if err != nil || c.State(id) != Running {
		return false
	}
	c.mu.Lock()
	dir, pattern := filepath.Split(nodes[0].spec.Receiving)
	c.mu.Unlock()
	files, _ := os.ReadDir(dir) // a folder that does not exist yet has no such file
	return slices.ContainsFunc(files, func(f os.DirEntry) bool {
		matches, _ := filepath.Match(pattern, f.Name()) // a malformed pattern matches nothing
		return matches
	})
}
