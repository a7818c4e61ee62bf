package cluster

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// refusedFile is in a node's folder. It names the refused calls, one in each line.
const refusedFile = "refused-calls.txt"

// noteRefusals returns the function that writes a node's refusedFile.
func (s *starter) noteRefusals(n *Node) func(call string) {
	var mu sync.Mutex
	var calls []string
	return func(call string) {
		mu.Lock()
		defer mu.Unlock()
		if slices.Contains(calls, call) {
			return
		}
		calls = append(calls, call)
		if err := os.WriteFile(filepath.Join(n.Dir, refusedFile), []byte(strings.Join(calls, "\n")+"\n"), 0o644); err != nil {
			s.opts.Logger.Warn("cannot note a refused call", "node", n.ID, "call", call, "err", err)
		}
	}
}

// RefusedCalls returns the system calls that were refused to the nodes of the cluster in a folder, also if it did not start. See
// [diskfault.Disk.OnRefuse].
func RefusedCalls(dir string) (calls []string) {
	entries, _ := os.ReadDir(dir) // without a folder, no node has run
	for _, e := range entries {
		if text, err := os.ReadFile(filepath.Join(dir, e.Name(), refusedFile)); err == nil {
			calls = append(calls, strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })...)
		}
	}
	slices.Sort(calls)
	return slices.Compact(calls)
}
