package system

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/yamlfile"
)

var (
	serviceName = regexp.MustCompile(`^[a-z][a-z0-9_-]{0,59}$`)
	hostName    = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]{0,59}$`)
	numberName  = regexp.MustCompile(`^n[0-9]+$`)
)

// IsServiceName reports whether a service or one of its nodes can have a name. Other names mean something else in a selector or a
// placeholder, or are taken in the folder of a run.
func IsServiceName(name string) bool {
	taken := []string{"leader", "leaders", "follower", "followers", "minority", "majority", "any", nodesRest, "not", "role", "proxy", "seed", "clients", "tests", "localhost"}
	return serviceName.MatchString(name) && !numberName.MatchString(name) && !slices.Contains(taken, name) && !slices.Contains(prefixes(), name)
}

// serviceKeys returns the keys that a role with the key nodes cannot have.
func serviceKeys() []string {
	return []string{
		"count", "command", "ports", "status", "processes", "hostname", "aliases", "depends_on", "once", "restart", "data", "spared", "client",
		"stop_signal", "ordinary_user", "container_name", "networks", "publish", "may_end", "watched", "end_within", "post_start", "presumed", "presumed_end",
	}
}

func validateServices(s *System, v yamlfile.Value) {
	if count := len(s.Roles.nodeNames()); s.Nodes != count {
		v.At("nodes").Wrong("the services have %s: remove this key, and write count in each role", plural.Count(count, "node"))
	}
	for _, key := range [][]any{
		{"fixed_leader"},
		{"protocol"},
		{"metrics"},
		{"events"},
		{"applied"},
		{"messages"},
		{"flags"},
		{"mutant"},
		{"join"},
		{"up", "spares"},
		{"up", "ports"},
		{"actions", ActionAdd},
		{"actions", ActionRemove},
		{"actions", ActionMembers},
	} {
		if at := v.At(key...); at.Given() {
			at.Wrong("is for copies of one program, and these roles are services: remove this key")
		}
	}
	for name, setting := range s.Vary {
		if setting.Nodes != 0 {
			v.At("vary", name, "nodes").Wrong("each service has a fixed count: remove this key")
		}
	}
	for i, role := range s.Roles {
		at := v.At("roles", role.Name)
		role.validateNames(at, s.Roles[:i], s.Compose)
		role.validateLife(at)
		role.validatePublished(at)
		role.validateNetworks(at, s.Roles, i)
		validateProgram(s, at, role)
		validateDependencies(s.Roles, at.At("depends_on"), role)
	}
	if !slices.ContainsFunc(s.Roles, Role.IsExposed) {
		v.At("roles").Wrong("every service is spared or runs once, so no fault can hit any: remove spared from one")
	}
	if url := s.Client.URL; url != "" {
		names := func(r Role) bool { return strings.Contains(url, "${"+r.Name+".") }
		if len(portsIn(url)) == 0 && slices.ContainsFunc(s.Roles, names) {
			v.At("client", "url").Wrong("must be the address of the node that a client calls: remove the service's name from the placeholders, as in ${listen.http}")
		} else if !slices.ContainsFunc(s.Kinds(), func(own *System) bool { return own.Client.URL != "" }) {
			v.At("client", "url").Unresolved("no service that clients may call has all ports in it: name a port of the service that serves them")
		}
	}
}

// validateNames checks the names of a service. With sharesHostNames, several services can have the same host name, as under Docker.
func (r Role) validateNames(v yamlfile.Value, earlier Roles, sharesHostNames bool) {
	if !IsServiceName(r.Name) {
		v.Wrong("%q: use another name, in lower case, such as api; the key hostname can keep this one", r.Name)
	}
	if v.At("count").Given() {
		v.At("count").Between(r.Count, 1, MachineLimit)
	}
	for key, names := range map[string][]string{"hostname": {r.Hostname}, "aliases": r.Aliases} {
		for _, name := range names {
			if v.At(key).Given() && (!hostName.MatchString(name) || name == "localhost") {
				v.At(key).Wrong("%q: write a host name of letters, digits, dashes and dots, such as db.internal", name)
			}
		}
	}
	own := func(r Role) []string {
		names := append(r.NodeNames(), r.Name)
		if r.Hostname != "" && !sharesHostNames {
			names = append(append(names, r.Hostname), r.numbered(r.Hostname)...)
		}
		return names
	}
	for _, other := range earlier {
		if i := slices.IndexFunc(own(r), func(name string) bool { return slices.Contains(own(other), name) }); i >= 0 {
			v.Wrong("%s is also a name of the service %s: rename one of them", own(r)[i], other.Name)
		}
	}
}

func (r Role) validateLife(v yamlfile.Value) {
	if r.Restart != "" {
		yamlfile.OneOf(v.At("restart"), "policy", r.Restart, []string{RestartNo, RestartOnFailure, RestartAlways, RestartUnlessStopped})
	}
	validateStopSignal(v.At("stop_signal"), r.StopSignal)
	if !r.Once {
		return
	}
	if r.Restarts(0) {
		v.At("restart").Wrong("%s would run the service again after it has completed: write on-failure, or remove once", r.Restart)
	}
	if len(r.Status)+len(r.Processes) > 0 || r.Ready != nil && *r.Ready != (Ready{Within: r.Ready.Within}) {
		v.At("once").Wrong("such a service only has to exit with code 0: remove status, processes, and all of ready but within")
	}
}

// validateProgram checks the keys that say what the nodes of a service run.
func validateProgram(s *System, v yamlfile.Value, r Role) {
	own := s.as(r)
	if len(own.Command) == 0 && !own.HasImage() {
		v.At("command").Wrong("missing: write the program and its arguments")
		return
	}
	validateWords(s, v.At("command"), r.Command)
	for i, hook := range r.PostStart {
		if len(hook.Run) == 0 || !own.HasImage() {
			v.At("post_start", i).Unresolved("needs run, and a service with an image: add these, or remove this key")
		}
	}
	validatePortNames(v.At("ports"), r.Ports)
	validatePortNumbers(v.At("port_numbers"), r.Ports, r.PortNumbers)
	validateProcesses(s, v.At("processes"), r.Processes, own.Ports)
	validateStatus(s, v.At("status"), r.Status)
	if r.Client != nil && *r.Client && s.Client.URL != "" && own.Client.URL == "" {
		v.At("client").Unresolved("the service runs once, or lacks a port that the client's url names: remove this key")
	}
	if s.Nodes > MachineLimit || s.Nodes != len(s.Roles.nodeNames()) {
		return
	}
	n := s.tryNode(named(s, r.Name), func(node int, port string) {
		v.Unresolved("a placeholder needs the port %s of %s, which has none of that name: add it to its ports, or name the service that has it, as in ${db.addr.%[1]s}",
			port, s.Roles.Of(node).Name)
	})
	if n.Ready.Ask != "" && n.Ready.URL == "" || slices.ContainsFunc(n.Status, func(st Status) bool { return st.Ask != "" && st.URL == "" }) {
		v.Unresolved("clients do not call this service, so its ask needs a url: add one")
	}
}

// tryNode replaces the placeholders of the i-th node, and reports those that name a port which their node lacks.
func (s *System) tryNode(i int, lacks func(node int, port string)) Node {
	return s.tryValues(i, lacks).describe(Choice{})
}

func (s *System) tryValues(i int, lacks func(node int, port string)) values {
	c := Cluster{First: s.Nodes, Members: NodeNames(s, s.Nodes)}
	for i, name := range c.Members {
		p := Place{Name: name, Host: "192.0.2.1", Listen: map[string]string{}}
		for _, port := range s.Of(i).Ports {
			p.Listen[port] = p.Host + ":1"
		}
		c.Nodes = append(c.Nodes, p)
	}
	return values{system: s, cluster: c, node: i, reader: i, lacks: lacks}
}

func validateDependencies(all Roles, v yamlfile.Value, r Role) {
	for name, condition := range r.DependsOn {
		switch other := all.Named(name); {
		case other.Name == "":
			v.At(name).Unresolved("unknown service: choose from %s", yamlfile.Join(all.Names()))
		case condition == Completed && !other.Once:
			v.At(name).Unresolved("%s never completes: write healthy, or give it once: true", name)
		case condition == Healthy && other.Once:
			v.At(name).Unresolved("%s runs once, and is never healthy: write completed", name)
		default:
			yamlfile.OneOf(v.At(name), "condition", condition, []string{Started, Healthy, Completed})
		}
	}
	if way := all.wayTo(r.Name, r, map[string]bool{}); way != "" {
		v.Wrong("%s, so none of them can start: remove one of these dependencies", way)
	}
}

// wayTo says how a service depends on the one called "name"; "" if it does not.
func (r Roles) wayTo(name string, from Role, seen map[string]bool) string {
	seen[from.Name] = true
	for _, next := range slices.Sorted(maps.Keys(from.DependsOn)) {
		way := name
		if next != name && seen[next] {
			continue
		} else if next != name {
			way = r.wayTo(name, r.Named(next), seen)
		}
		if way != "" {
			return fmt.Sprintf("%s waits for %s", from.Name, strings.Replace(way, " waits", ", which waits", 1))
		}
	}
	return ""
}
