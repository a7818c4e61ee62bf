package cluster

import (
	"io/fs"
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
	n := nodes[0]
	c.mu.Lock()
	dir, pattern := filepath.Split(n.spec.Receiving)
	c.mu.Unlock()
	files, _ := n.host.Files().List(n.host.File(dir)) // a folder that cannot be read has no such file
	return slices.ContainsFunc(files, func(f fs.DirEntry) bool {
		matches, _ := filepath.Match(pattern, f.Name()) // a malformed pattern matches nothing
		return matches
	})
}
