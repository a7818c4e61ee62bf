package system

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// Role is what some nodes have in addition to the keys of all nodes, such as the arguments of a replica. Without Nodes it is a service,
// which has nodes of its own that are named after it.
type Role struct {
	Name      string
	Nodes     yamlfile.Words    `yaml:"nodes"` // numbers from 1, or "rest" for the nodes that no other role names
	Args      []string          `yaml:"args"`
	Env       map[string]string `yaml:"env"`
	Init      []Init            `yaml:"init"` // after System.Init
	Files     map[string]string `yaml:"files"`
	FilesOnce map[string]string `yaml:"files_once"`
	Ready     *Ready            `yaml:"ready"` // replaces System.Ready

	Prometheus Prometheus `yaml:"prometheus"` // rules for the nodes of this role, and perhaps another page

	Container `yaml:",inline"`

	// The keys below are for services.

	Count int `yaml:"count"` // default 1
	// Command replaces System.Command, and with it all keys of the system that describe that program.
	Command      []string           `yaml:"command"`
	Ports        []string           `yaml:"ports"`
	PortNumbers  map[string]int     `yaml:"port_numbers"` // the numbers that ports have on machines
	Status       []Status           `yaml:"status"`
	Processes    map[string]Process `yaml:"processes"`
	StopSignal   string             `yaml:"stop_signal"`
	OrdinaryUser bool               `yaml:"ordinary_user"`
	Hostname     string             `yaml:"hostname"` // default: the service's name
	Aliases      yamlfile.Words     `yaml:"aliases"`  // further names that lead to its machines
	DependsOn    Dependencies       `yaml:"depends_on"`
	Once         bool               `yaml:"once"`    // it runs to its end at the first start, as a migration does
	Restart      string             `yaml:"restart"` // after an exit that no fault has caused; default RestartNo
	Data         *bool              `yaml:"data"`    // false: it keeps nothing that must outlast its process
	Spared       bool               `yaml:"spared"`  // only a fault that names it can hit it
	Client       *bool              `yaml:"client"`  // false: clients do not call it, although it has the port

	ContainerName string       `yaml:"container_name"` // a further name of its machine; with several, each gets a number
	Networks      []Attachment `yaml:"networks"`       // it reaches only the services that share one of these, or have none
	Publish       []string     `yaml:"publish"`        // ports that its users expect on localhost, as in 8080:80 or 53:53/udp
	MayEnd        bool         `yaml:"may_end"`        // an exit with code 0 completes it, at any time
	Watched       bool         `yaml:"watched"`        // with data: false, a power loss still makes the run unknown if it has written data

	EndWithin yamlfile.Duration `yaml:"end_within"` // with may_end: the first fault waits so long for its end
	// PresumedEnd limits MayEnd: a service that stays without faults must also stay after them.
	PresumedEnd bool   `yaml:"presumed_end"`
	PostStart   []Hook `yaml:"post_start"`
	// Presumed means that only its image says how to tell that it is ready. It may be a job or a worker in the image of a server.
	Presumed bool `yaml:"presumed"`
}

// Hook is a command that runs beside the main process of a service.
type Hook struct {
	Run        []string          `yaml:"run"`
	User       string            `yaml:"user"`
	WorkingDir string            `yaml:"working_dir"`
	Env        map[string]string `yaml:"env"`
}

// Roles are in the order in which their nodes start, unless they are services. In a file, they are a mapping by name.
type Roles []Role

const nodesRest = "rest"

// UnmarshalYAML implements yaml.Unmarshaler.
func (r *Roles) UnmarshalYAML(n *yaml.Node) error {
	var byName map[string]Role
	if err := n.Load(&byName); err != nil {
		return err
	}
	for i := 0; i < len(n.Content); i += 2 {
		role := byName[n.Content[i].Value]
		role.Name = n.Content[i].Value
		*r = append(*r, role)
	}
	return nil
}

// MarshalYAML implements yaml.Marshaler.
func (r Roles) MarshalYAML() (any, error) {
	var pairs []any
	for _, role := range r {
		pairs = append(pairs, role.Name, role)
	}
	return yamlfile.Mapping(pairs...)
}

// Names returns the names of the roles, in order.
func (r Roles) Names() []string {
	var names []string
	for _, role := range r {
		names = append(names, role.Name)
	}
	return names
}

// Of returns the role of the i-th node, from 0; the zero value if it has none.
func (r Roles) Of(i int) Role {
	if r.areServices() {
		for _, role := range r {
			if i -= role.Size(); i < 0 {
				return role
			}
		}
	}
	for _, word := range []string{strconv.Itoa(i + 1), nodesRest} {
		if at := slices.IndexFunc(r, func(role Role) bool { return slices.Contains(role.Nodes, word) }); at >= 0 {
			return r[at]
		}
	}
	return Role{}
}

var nodeName = regexp.MustCompile(`^n[1-9][0-9]?$`)

// named returns the position of the node that a prefix of a placeholder means: that node, or the first node of a role. It is -1 for other
// words.
func named(s *System, prefix string) int {
	if role := s.Roles.Named(prefix); s.Roles.areServices() && role.Name != "" {
		return slices.Index(s.Roles.nodeNames(), role.NodeNames()[0])
	} else if s.Roles.areServices() {
		return slices.Index(s.Roles.nodeNames(), prefix)
	}
	if nodeName.MatchString(prefix) && s.Roles.Named(prefix).Name == "" {
		number, _ := strconv.Atoi(prefix[1:]) // it is one
		return number - 1
	}
	for i := range MachineLimit {
		if prefix != "" && s.Roles.Of(i).Name == prefix {
			return i
		}
	}
	return -1
}

// LeastNodes returns the size of the smallest cluster that has every role, and every node that a placeholder names.
func (s *System) LeastNodes() int {
	if s.Roles.areServices() {
		return s.Nodes
	}
	least := max(1, s.leastForGroups())
	for _, role := range s.Roles {
		least = max(least, named(s, role.Name)+1)
	}
	text, _ := s.Marshal() // only a value that no file can have fails
	yamlfile.Expand(string(text), func(name string) string {
		prefix, _, _ := strings.Cut(strings.TrimPrefix(name, valueOn), ".")
		if nodeName.MatchString(prefix) {
			least = max(least, named(s, prefix)+1)
		}
		return ""
	})
	return least
}

// FixedLeaderNode returns the node that always leads; "" if the system elects its leader, or has none.
func (s *System) FixedLeaderNode() string {
	if i := named(s, s.FixedLeader); i >= 0 {
		return fmt.Sprintf("n%d", i+1)
	}
	return ""
}

// prefixes returns the words that mean something else than a role in a placeholder or a list.
func prefixes() []string {
	return append(portValues(), "on", ofAll, ofFirst, ofOthers, ofMembers, ofAdded, ofRemoved)
}

// validateNodes checks a role that names some of n1, n2, …. "seen" has the words of the roles before it.
func (r Role) validateNodes(s *System, v yamlfile.Value, seen []string) {
	if !partName.MatchString(r.Name) || len(r.Name) == 2 && nodeName.MatchString(r.Name) || slices.Contains(prefixes(), r.Name) {
		v.Wrong("%q: use another name, in lower case, such as replica", r.Name)
	}
	if len(r.Nodes) == 0 {
		v.At("nodes").Wrong("missing: write the numbers of its nodes, such as [1], or rest; or remove nodes from all roles, which makes them services")
	}
	for _, word := range r.Nodes {
		if number, _ := strconv.Atoi(word); word != nodesRest && (number < 1 || number > s.Nodes || word != strconv.Itoa(number)) {
			v.At("nodes").Wrong("%q: write a number from 1 to %d, or rest", word, s.Nodes)
		} else if slices.Contains(seen, word) {
			v.At("nodes").Wrong("%s appears twice: a node has one role", word)
		}
		seen = append(seen, word)
	}
	if i := named(s, r.Name); slices.Contains(r.Nodes, nodesRest) && (i < 0 || i >= s.Nodes) {
		v.At("nodes").Wrong("no node is left for this role: remove it, or raise nodes")
	}
	for _, key := range serviceKeys() {
		if len(r.Nodes) > 0 && v.At(key).Given() {
			v.At(key).Wrong("only a service has this key: replace nodes with count in all roles")
		}
	}
}

func validateRoles(s *System, v yamlfile.Value) {
	var seen []string
	for _, role := range s.Roles {
		at := v.At("roles", role.Name)
		at.Load(&Role{}) // reports unknown keys
		if !s.Roles.areServices() {
			role.validateNodes(s, at, seen)
		}
		seen = append(seen, role.Nodes...)
		validateWords(s, at.At("args"), role.Args)
		validateEnv(s, at.At("env"), role.Env)
		validateInit(s, at.At("init"), role.Init)
		validateFiles(s, at.At("files"), role.Files)
		validateFiles(s, at.At("files_once"), role.FilesOnce)
		if role.Ready != nil {
			validateReady(s, at.At("ready"), *role.Ready)
		}
	}
	if s.Roles.areServices() {
		validateServices(s, v)
	}
	if s.FixedLeader == "" || s.Roles.areServices() {
		return
	}
	i := slices.Index(s.Roles.Names(), s.FixedLeader)
	if i < 0 || len(s.Roles[i].Nodes) != 1 || s.Roles[i].Nodes[0] == nodesRest {
		v.At("fixed_leader").Unresolved("%q: name a role that has one node, as in roles: {%s: {nodes: [1]}}", s.FixedLeader, s.FixedLeader)
	}
}
