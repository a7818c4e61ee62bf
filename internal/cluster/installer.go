package cluster

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

// startsInstaller reports whether a program is the entrypoint script of an image, and meets a new node. Such a script does what the key init
// does, so what it writes counts as long synced. That of PostgreSQL never syncs the rule that lets clients in.
func (n *Node) startsInstaller(program string) bool {
	return n.system.HasImage() && !(n.served && n.host.Files().Has(n.DataDir())) && n.isScript(program)
}

func (n *Node) isScript(program string) bool {
	path, err := n.host.Find(program)
	if err != nil {
		return false
	}
	file, err := os.Open(n.host.File(path))
	if err != nil {
		return false
	}
	defer file.Close()
	first := make([]byte, 2)
	_, err = io.ReadFull(file, first)
	return err == nil && string(first) == "#!"
}

// hasInstalled returns a function that reports whether the installer with a process id has replaced itself with the server, whose writes
// are durable only if it syncs them. A program such as gosu, which goes on to a script, is still a part of the installer.
func (n *Node) hasInstalled(pid int) func() bool {
	last := ""
	return func() bool {
		words, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)) // none during an exec, and after the end
		if len(words) == 0 || string(words) == last {
			return false
		}
		last = string(words)
		return !slices.ContainsFunc(strings.Split(last, "\x00"), n.isScript)
	}
}
