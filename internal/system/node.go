package system

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"whitewater/internal/base/yamlfile"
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

	Prometheus string // URL of the page that rules are about; "": none

	Role      string
	Init      []Init
	FilesOnce map[string]string
	Processes map[string]Process // their Env is in addition to Env
}

// Choice is what a scenario changes in the command line.
type Choice struct {
	Joins     bool              // the node is not one of the first members
	Events    bool              // the node writes its events
	Flags     map[string]string // without dashes
	Mutant    string            // planted bug; "": none
	Snapshots int               // entries between two snapshots; 0: the default
	Clock     bool              // the program must move its clock by itself
}

// Node returns the i-th node of a cluster.
func (s *System) Node(c Cluster, i int, choice Choice) Node {
	return values{system: s, cluster: c, node: i, reader: i, mutant: choice.Mutant}.describe(choice)
}

func (v values) describe(choice Choice) Node {
	s, role := v.system.Of(v.node), v.system.Roles.Of(v.node)
	n := Node{
		Ready: v.ready(s.orHealthcheck(*cmp.Or(role.Ready, &s.Ready))), Role: role.Name, URL: v.replace(s.Client.URL),
		Metrics: v.replace(s.Metrics), Applied: v.replace(s.Applied), Messages: v.replace(s.Messages),
		Files: v.merge(s.Files, role.Files), FilesOnce: v.merge(s.FilesOnce, role.FilesOnce),
		Receiving: v.replace(s.Receiving), Up: v.replace(s.Up.Ready), Prometheus: v.replace(v.system.pageOf(v.node)),
	}
	words := slices.Concat(s.CommandLine(), role.Args, s.First)
	if choice.Joins {
		words = slices.Concat(s.CommandLine(), role.Args, s.Join)
	}
	if choice.Events {
		words = append(words, s.Events.Args...)
		n.Events = v.replace(s.Events.File)
	}
	if choice.Snapshots > 0 {
		v.entries = choice.Snapshots
		words = append(words, s.Snapshots...)
	}
	if words = v.words(words); len(words) > 0 {
		n.Program, n.Args = words[0], words[1:]
	}
	for _, flag := range slices.Sorted(maps.Keys(choice.Flags)) {
		n.Args = append(n.Args, "--"+flag+"="+choice.Flags[flag])
	}
	if s.Mutant != nil && (choice.Mutant != "" || choice.Clock) {
		n.Program = s.Mutant.Program
	}
	if choice.Mutant != "" {
		n.Args = append(n.Args, v.replace(s.Mutant.Flag))
	}
	n.Env = Variables(v.merge(s.Env, role.Env))
	for _, st := range s.Status {
		st.URL, st.Body, st.Run, st.Ask = v.urlFor(st.Ask, st.URL), v.replace(st.Body), v.command(st.Run), v.replace(st.Ask)
		st.Leader, st.Term, st.Commit, st.Group = v.replace(st.Leader), v.replace(st.Term), v.replace(st.Commit), v.replace(st.Group)
		n.Status = append(n.Status, st)
	}
	for _, step := range slices.Concat(s.Init, role.Init) {
		n.Init = append(n.Init, Init{Run: v.words(step.Run), Repeat: step.Repeat})
	}
	n.Processes = map[string]Process{}
	for name, p := range s.Processes {
		n.Processes[name] = Process{Command: v.words(p.Command), Env: v.merge(p.Env), Ports: p.Ports, Ready: v.ready(p.Ready)}
	}
	return n
}

// Variables returns an environment as NAME=value, in order.
func Variables(env map[string]string) []string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(env)) {
		all = append(all, name+"="+env[name])
	}
	return all
}

func (v values) words(words []string) []string {
	var all []string
	for _, word := range words {
		all = append(all, v.replace(word))
	}
	return all
}

func (v values) command(words *[]string) *[]string {
	if words == nil {
		return nil
	}
	return new(v.words(*words))
}

// merge returns the texts of all maps. Of two with the same name, the later counts.
func (v values) merge(all ...map[string]string) map[string]string {
	merged := map[string]string{}
	for _, texts := range all {
		for name, text := range texts {
			merged[name] = v.replace(text)
		}
	}
	return merged
}

// urlFor returns the URL that a key names, which for an ask is by default the node's client URL.
func (v values) urlFor(ask, url string) string {
	if ask != "" {
		url = cmp.Or(url, v.system.Of(v.node).Client.URL)
	}
	return v.replace(url)
}

func (v values) ready(r Ready) Ready {
	r.HTTP, r.Run, r.URL, r.Ask, r.OK = v.replace(r.HTTP), v.command(r.Run), v.urlFor(r.Ask, r.URL), v.replace(r.Ask), v.replace(r.OK)
	r.Output = yamlfile.Expand(r.Output, func(name string) string { return regexp.QuoteMeta(v.value(name)) })
	return r
}
