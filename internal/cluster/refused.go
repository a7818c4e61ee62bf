package cluster

import (
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"whitewater/internal/cluster/host"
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
		if err := n.host.Files().Write(refusedFile, strings.Join(calls, "\n")+"\n"); err != nil {
			s.opts.Logger.Warn("cannot note a refused call", "node", n.ID, "call", call, "err", err)
		}
	}
}

// RefusedCalls returns the system calls that were refused to the nodes of the cluster in a folder, also if it did not start. See
// [disk.Disk.OnRefuse].
func RefusedCalls(dir string) (calls []string) {
	entries, _ := host.Folder(dir).List(".") // without a folder, no node has run
	for _, e := range entries {
		if text, err := host.Folder(dir).Read(filepath.Join(e.Name(), refusedFile)); err == nil {
			calls = append(calls, strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })...)
		}
	}
	slices.Sort(calls)
	return slices.Compact(calls)
}
