package system

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// Dependencies say how far other services must have got before a service starts, by their names. In a file, a list of names means started.
type Dependencies map[string]string

// The values of [Dependencies].
const (
	Started   = "started"   // their processes exist
	Healthy   = "healthy"   // they are ready
	Completed = "completed" // they have run once, and exited with code 0
)

// UnmarshalYAML implements yaml.Unmarshaler.
func (d *Dependencies) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.MappingNode {
		return n.Load((*map[string]string)(d))
	}
	var names yamlfile.Words
	err := names.UnmarshalYAML(n)
	*d = Dependencies{}
	for _, name := range names {
		(*d)[name] = Started
	}
	return err
}

// The values of Role.Restart. They are those of compose files.
const (
	RestartNo            = "no"
	RestartOnFailure     = "on-failure" // unless the exit code is 0
	RestartAlways        = "always"
	RestartUnlessStopped = "unless-stopped" // the same as always, because a fault keeps its nodes down under any policy
)

// Restarts reports whether a process of the role is started again after it has exited by itself with a code. A signal has the code -1.
func (r Role) Restarts(code int) bool {
	return r.Restart == RestartAlways || r.Restart == RestartUnlessStopped || r.Restart == RestartOnFailure && code != 0
}

// IsSupervised reports whether any exit makes a process of the role start again.
func (r Role) IsSupervised() bool { return r.Restarts(1) }

// HasData reports whether the nodes of the role keep anything that must outlast their processes.
func (r Role) HasData() bool { return r.Data == nil || *r.Data }

// IsWatched reports whether a simulated disk watches the nodes of the role.
func (r Role) IsWatched() bool { return r.HasData() || r.Watched }

// IsExposed reports whether faults choose the nodes of the role by themselves.
func (r Role) IsExposed() bool { return !r.Spared && !r.Once }

// Size returns the number of nodes of a service.
func (r Role) Size() int { return min(max(r.Count, 1), MachineLimit+1) } // a wrong count must not exhaust the memory

// NodeNames returns the names of a service's nodes: its own, or api-1, api-2, … if it has several.
func (r Role) NodeNames() []string { return r.numbered(r.Name) }

func (r Role) numbered(name string) (all []string) {
	if r.Size() == 1 {
		return []string{name}
	}
	for i := range r.Size() {
		all = append(all, name+"-"+strconv.Itoa(i+1))
	}
	return all
}

// hasOwnProgram reports whether a service runs something else than System.Command.
func (r Role) hasOwnProgram() bool { return len(r.Command) > 0 || r.HasImage() }

// areServices reports whether the roles have nodes of their own, instead of naming some of n1, n2, ….
func (r Roles) areServices() bool {
	return len(r) > 0 && !slices.ContainsFunc(r, func(role Role) bool { return len(role.Nodes) > 0 })
}

// Named returns the role with a name; the zero value if there is none.
func (r Roles) Named(name string) Role {
	if i := slices.Index(r.Names(), name); i >= 0 {
		return r[i]
	}
	return Role{}
}

// nodeNames returns the names of the nodes of all services, in order.
func (r Roles) nodeNames() (all []string) {
	for _, role := range r {
		all = append(all, role.NodeNames()...)
	}
	return all
}

// Of returns the system as it describes the i-th node, from 0. For a node of a service, it has the command, the ports, the status and the
// processes of that service.
func (s *System) Of(i int) *System { return s.as(s.Roles.Of(i)) }

func (s *System) as(r Role) *System {
	if !s.Roles.areServices() {
		return s.inImageOf(r)
	}
	own := *s
	if r.hasOwnProgram() {
		own.Command, own.First, own.Join, own.Snapshots, own.Init, own.Files, own.FilesOnce = r.Command, nil, nil, nil, nil, nil, nil
		own.Ports, own.PortNumbers, own.Status, own.Processes, own.Ready = nil, nil, nil, nil, Ready{Within: s.Ready.Within}
		own.Receiving, own.Up.Ready, own.StopSignal, own.CleanStop, own.SettingsExit, own.Version = "", "", "", false, 0, nil
	}
	if len(r.Ports) > 0 {
		own.Ports, own.PortNumbers = r.Ports, r.PortNumbers
	}
	if len(r.Status) > 0 {
		own.Status = r.Status
	}
	if len(r.Processes) > 0 {
		own.Processes = r.Processes
	}
	own.StopSignal, own.OrdinaryUser = cmp.Or(r.StopSignal, own.StopSignal), s.OrdinaryUser || r.OrdinaryUser
	lacks := func(port string) bool { return !slices.Contains(own.Ports, port) }
	if r.Once || r.Client != nil && !*r.Client || len(own.Ports) == 0 || slices.ContainsFunc(portsIn(s.Client.URL), lacks) {
		own.Client.URL = ""
	}
	return own.inImageOf(r)
}

// Kinds returns what [System.Of] returns for each service. For a system without services, it returns the system itself.
func (s *System) Kinds() []*System {
	if !s.Roles.areServices() {
		return []*System{s}
	}
	var all []*System
	for _, role := range s.Roles {
		all = append(all, s.as(role))
	}
	return all
}

// Serves reports whether clients call the i-th node. Of services, these are those that have the ports in the client's URL.
func (s *System) Serves(i int) bool { return !s.Roles.areServices() || s.Of(i).Client.URL != "" }

// Votes reports whether the i-th node can lead, and counts for a majority. Of services, these are those whose status shows a leader.
func (s *System) Votes(i int) bool {
	return !s.Roles.areServices() || s.Of(i).showsOwnLeader()
}

func (s *System) showsOwnLeader() bool {
	return slices.ContainsFunc(s.Status, func(st Status) bool { return st.Leader != "" })
}

// Voters returns for how many of the first members [System.Votes] holds.
func (s *System) Voters() (count int) {
	for i := range s.Nodes {
		if s.Votes(i) {
			count++
		}
	}
	return count
}

// portsIn returns the node's own ports that the placeholders in a text name.
func portsIn(text string) (ports []string) {
	yamlfile.Expand(text, func(name string) string {
		if kind, port, _ := strings.Cut(name, "."); slices.Contains(portValues(), kind) {
			ports = append(ports, port)
		}
		return ""
	})
	return ports
}

// allPorts returns the names of the ports of all nodes, each once.
func (s *System) allPorts() []string {
	if !s.Roles.areServices() {
		return s.Ports
	}
	seen := map[string]bool{}
	for _, own := range s.Kinds() {
		for _, port := range own.Ports {
			seen[port] = true
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

// HostNames returns the names under which the machine of the i-th node is reached. The first is its host name.
func (s *System) HostNames(i int) []string { return s.NamesIn(i, s.Roles.Of(i).Networks...) }

// NamesIn is like [System.HostNames] for some of the node's networks.
func (s *System) NamesIn(i int, networks ...Attachment) []string {
	name := NodeNames(s, max(i+1, s.Nodes))[i]
	if !s.Roles.areServices() {
		return []string{name}
	}
	r := s.Roles.Of(i)
	own := func(base string) string { return r.numbered(cmp.Or(base, r.Name))[i-named(s, r.Name)] }
	given := slices.Concat([]string{own(r.Hostname), name, r.Name, r.Hostname, own(r.ContainerName)}, r.Aliases)
	if s.Compose && !slices.Contains(r.Aliases, r.Hostname) { // replicas share a host name, unless it only stands for a reserved name
		given = slices.Insert(given, 0, r.Hostname)
	}
	for _, a := range networks {
		given = append(given, a.Aliases...)
	}
	var all []string
	for _, other := range given {
		if other != "" && !slices.Contains(all, other) {
			all = append(all, other)
		}
	}
	return all
}

// completeServices sets the keys that follow from the services, unless the file has them.
func (s *System) completeServices(v yamlfile.Value) {
	if !s.Roles.areServices() {
		return
	}
	if !v.At("nodes").Given() {
		s.Nodes = len(s.Roles.nodeNames())
	}
	if !v.At("machines").Given() {
		s.Machines = true
	}
	if !v.At("peer").Given() {
		s.Peer = s.allPorts()
	}
}
