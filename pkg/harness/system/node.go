package system

import (
	"maps"
	"slices"
)

// Node is what the harness needs to run one node. All placeholders are replaced.
type Node struct {
	Program  string // a path, or a bare name that the harness must look up
	Args     []string
	Env      []string          // NAME=value
	Files    map[string]string // text by name, relative to the node's folder
	Ready    Ready
	URL      string // for clients
	Status   []Status
	Metrics  string
	Events   string // file; "": none
	Applied  string // file; "": none
	Messages string // file; "": none

	Up        string // URL: see Up.Ready
	Receiving string // pattern of a file; "": none
}

// Choice is what a scenario changes in the command line.
type Choice struct {
	Joins     bool              // the node is not one of the first members
	Events    bool              // the node writes its events
	Flags     map[string]string // without dashes
	Mutant    string            // planted bug; "": none
	Snapshots int               // entries between two snapshots; 0: the default
	Clock     bool              // the node's clock can be moved
}

// Node returns the i-th node of a cluster.
func (s *System) Node(c Cluster, i int, choice Choice) Node {
	v := values{system: s, cluster: c, node: i, reader: i, mutant: choice.Mutant}
	n := Node{
		Ready: Ready{HTTP: v.replace(s.Ready.HTTP), Output: s.Ready.Output}, URL: v.replace(s.Client.URL),
		Metrics: v.replace(s.Metrics), Applied: v.replace(s.Applied), Messages: v.replace(s.Messages), Files: map[string]string{},
		Receiving: v.replace(s.Receiving), Up: v.replace(s.Up.Ready),
	}
	words := slices.Concat(s.Command, s.First)
	if choice.Joins {
		words = slices.Concat(s.Command, s.Join)
	}
	if choice.Events {
		words = append(words, s.Events.Args...)
		n.Events = v.replace(s.Events.File)
	}
	if choice.Snapshots > 0 {
		v.entries = choice.Snapshots
		words = append(words, s.Snapshots...)
	}
	for _, word := range words {
		n.Args = append(n.Args, v.replace(word))
	}
	n.Program, n.Args = n.Args[0], n.Args[1:]
	for _, flag := range slices.Sorted(maps.Keys(choice.Flags)) {
		n.Args = append(n.Args, "--"+flag+"="+choice.Flags[flag])
	}
	if s.Mutant != nil && (choice.Mutant != "" || choice.Clock) {
		n.Program = s.Mutant.Program
	}
	if choice.Mutant != "" {
		n.Args = append(n.Args, v.replace(s.Mutant.Flag))
	}
	for _, name := range slices.Sorted(maps.Keys(s.Env)) {
		n.Env = append(n.Env, name+"="+v.replace(s.Env[name]))
	}
	for name, text := range s.Files {
		n.Files[name] = v.replace(text)
	}
	for _, st := range s.Status {
		st.URL, st.Body = v.replace(st.URL), v.replace(st.Body)
		n.Status = append(n.Status, st)
	}
	return n
}
