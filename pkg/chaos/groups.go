package chaos

import (
	"maps"
	"slices"
)

// Group is a name for several nodes, for use in partitions and in Targets. The nodes are looked up when a change takes effect. So changing
// the group later does not affect active partitions and faults.
type Group struct {
	Name  string   `json:"name"`
	Nodes []string `json:"nodes"`
}

// PutGroup creates a group, or replaces the nodes of an existing one.
type PutGroup Group

// Validate implements Change.
func (g PutGroup) Validate() error {
	if err := validateName(g.Name); err != nil {
		return err
	}
	if len(g.Nodes) == 0 {
		return ErrMissingField.more(": nodes")
	}
	return nil
}

func (g PutGroup) apply(st *step) (Group, error) {
	if slices.Contains(st.nodes(), g.Name) {
		return Group{}, invalidf("group %q: a node has that name; choose another one", g.Name)
	}
	if err := st.validateNodes("nodes", g.Nodes); err != nil {
		return Group{}, err
	}
	st.groups[g.Name] = Group{g.Name, slices.Clone(g.Nodes)}
	return Group(g), nil
}

// RemoveGroup removes a group.
type RemoveGroup struct {
	Name string `json:"name"`
}

// Validate implements Change.
func (RemoveGroup) Validate() error { return nil }

func (r RemoveGroup) apply(st *step) (any, error) {
	if _, ok := st.groups[r.Name]; !ok {
		return nil, ErrGroupNotFound
	}
	delete(st.groups, r.Name)
	return nil, nil
}

// Groups returns all groups, sorted by name.
func (s *Server) Groups() []Group {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make([]Group, 0, len(s.state.groups))
	for _, name := range slices.Sorted(maps.Keys(s.state.groups)) {
		all = append(all, s.state.groups[name])
	}
	return all
}

// expand replaces groups by their nodes. It rejects a node that is not the source or target of any link. Otherwise a misspelt name would be
// ignored silently.
func (s *state) expand(field string, names []string) ([]string, error) {
	var nodes []string
	for _, name := range names {
		if g, ok := s.groups[name]; ok {
			nodes = append(nodes, g.Nodes...)
		} else {
			nodes = append(nodes, name)
		}
	}
	return nodes, s.validateNodes(field, nodes)
}

func (s *state) validateNodes(field string, nodes []string) error {
	known, seen := s.nodes(), make(map[string]bool)
	for _, node := range nodes {
		switch {
		case node == "" || seen[node]:
			return invalidf("%s: node %q is empty or named twice; name each node once", field, node)
		case !slices.Contains(known, node):
			return invalidf("%s: no link has node %q as source or target, nor is it a group; links have %q", field, node, known)
		}
		seen[node] = true
	}
	return nil
}
