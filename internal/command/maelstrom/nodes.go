package maelstrom

import (
	"bufio"
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver/registry"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/system"
)

// RelayCommand is the hidden subcommand that the harness starts for each node.
const RelayCommand = "maelstrom-relay"

// Nodes are the processes of one program.
type Nodes struct {
	Program  string
	Workload string // one of Maelstrom's
	Count    int
	Names    []string // nil: from n0
	Topology string   // "": a grid
	Durable  bool     // they keep their data in a file or a service, so they may be killed
}

// find checks the workload and returns the absolute path of the program. "flag" is the one that has named the program.
func (n Nodes) find(flag string) (path string, err error) {
	if !slices.Contains(registry.Workloads(), n.Workload) {
		return "", shell.Usage("--workload %s: choose from %s", n.Workload, strings.Join(registry.Workloads(), ", "))
	}
	if path, err = filepath.Abs(n.Program); err != nil {
		return "", err
	}
	if _, err := exec.LookPath(path); errors.Is(err, os.ErrPermission) {
		return "", shell.Usage("%s %s: it is not executable: run chmod +x %s", flag, n.Program, shell.Quote(n.Program))
	} else if err != nil {
		return "", shell.Usage("%s %s: %w: write the path of an executable file", flag, n.Program, errors.Unwrap(err))
	}
	if hasWindowsShebang(path) {
		return "", shell.Usage("%s %s: its lines end as in Windows, so no interpreter has the name in its first line: save it with LF", flag, n.Program)
	}
	return path, nil
}

func hasWindowsShebang(path string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false // a program need not be readable
	}
	defer func() { _ = file.Close() }() // it was only read
	line, _ := bufio.NewReader(file).ReadSlice('\n')
	return bytes.HasPrefix(line, []byte("#!")) && bytes.HasSuffix(line, []byte("\r\n"))
}

// sendsTopology reports whether the nodes are told their neighbours.
func (n Nodes) sendsTopology() bool { return n.Workload == "broadcast" }

// system describes the nodes as a system file would. Each node is a relay process that starts the program as its child.
func (n Nodes) system(path, url string, relayFlags ...string) (*system.System, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	s := &system.System{
		Name: filepath.Base(n.Program), Nodes: n.Count, Names: n.Names, Ports: []string{"peer"}, Volatile: !n.Durable,
		Failover: yamlfile.Duration(system.UsualFailover),
		Command:  append([]string{literally(self), RelayCommand, "--id=${name}", "--nodes=${nodes}", "--messages=${dir}/messages.jsonl"}, relayFlags...),
		Lists:    map[string]system.List{"nodes": {Each: "${name}"}},
		Ready:    system.Ready{Output: "^" + maelstrom.Ready + "$", Within: yamlfile.Duration(2 * maelstrom.AnswerTime)},
		Client:   registry.Spec{Driver: registry.NameMaelstrom, URL: url, Workload: n.Workload},
	}
	if n.sendsTopology() {
		s.Command = append(s.Command, "--topology", "--shape="+n.Topology)
	}
	s.Command = append(s.Command, "--", literally(path))
	return s, nil
}

// literally escapes a text, so that no part of it is read as a placeholder.
func literally(text string) string { return strings.ReplaceAll(text, "${", "$${") }
