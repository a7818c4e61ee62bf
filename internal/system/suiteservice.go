package system

import (
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
)

// HasSuite reports whether the system has a suite: a line for the shell, or a service.
func HasSuite(s *System) bool { return s.Tests.Suite != "" || s.Tests.SuiteService != "" }

// takeOutSuite removes the service that is the suite from the roles. It is no node: no fault hits it, and no check judges it.
func (s *System) takeOutSuite() {
	i := slices.Index(s.Roles.Names(), s.Tests.SuiteService)
	if i < 0 {
		return
	}
	s.suite = s.Roles[i]
	s.suite.Spared = true // so a node keeps the volumes that both write to
	s.Roles = slices.Delete(s.Roles, i, i+1)
	s.Nodes--
}

// WithSuiteNode returns the system as its file describes it, in which the service that is the suite has the last node. Without such a
// service, it returns s.
func WithSuiteNode(s *System) *System {
	if s.suite.Name == "" {
		return s
	}
	whole := *s
	whole.Roles = append(slices.Clip(s.Roles), s.suite)
	whole.Nodes++
	whole.suite = Role{}
	return &whole
}

// SuiteCallsLocalhost reports whether the suite expects the published ports at localhost. A service does so only with network_mode: host.
func SuiteCallsLocalhost(s *System) bool { return HasSuite(s) && len(s.suite.Networks) == 0 }

// SuiteNode returns the command and the variables of the service that is the suite. Tests.Suite replaces its command, and also its
// entrypoint, which may be a test runner or ignore its arguments.
func SuiteNode(s *System, c Cluster, place Place) Node {
	whole := WithSuiteNode(s)
	if s.Tests.Suite != "" {
		role := &whole.Roles[len(s.Roles)]
		role.Entrypoint = &[]string{}
		role.Command = []string{"/bin/sh", "-c", yamlfile.Escape(s.Tests.Suite)}
	}
	c.Nodes = append(slices.Clip(c.Nodes), place)
	return whole.Node(c, s.Nodes, Choice{})
}

func validateSuiteService(s *System, v yamlfile.Value) {
	name := s.Tests.SuiteService
	if name == "" {
		return
	}
	role := s.Roles.Named(name)
	if role.Name == "" || !s.Roles.areServices() || !role.HasImage() || role.Size() != 1 {
		v.Unresolved("%q: name a service that has an image of its own, and one node", name)
		return
	}
	if slices.Contains(s.Tests.Services, name) {
		v.Wrong("%s cannot also hold test commands: remove it from `tests: services`", name)
	}
	if !slices.ContainsFunc(s.Roles, func(r Role) bool { return r.Name != name && r.IsExposed() }) {
		v.Wrong("%s is the suite, and no other service is left for faults: add the services that it tests", name)
	}
	if text, err := s.Marshal(); err == nil && strings.Contains(string(text), "${"+name+".") {
		v.Wrong("%s is the suite, which has no placeholders: write its name in place of ${%[1]s.…}", name)
	}
	for _, other := range s.Roles {
		if other.DependsOn[name] != "" {
			v.Wrong("%s depends on the suite %s, which starts after all services: remove that dependency, or leave %[1]s out", other.Name, name)
		}
		for _, a := range other.Networks {
			if a.Service == name || (a.Service != "" && other.Name == name) {
				v.Wrong("%s uses the network stack of %s, so the requests of the suite cannot be seen: give it its own, and call services by their names",
					other.Name, a.Service)
			}
		}
	}
}
