package compose

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

// extension holds keys of a system file at the top, and keys of a role in a service.
const extension = "x-whitewater"

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// plainName returns lower-case words that are joined by dashes.
func plainName(name string) string {
	return strings.Trim(notInName.ReplaceAllString(strings.ToLower(name), "-"), "-")
}

// nameRoles gives each service a name that selectors and placeholders can use.
func (r *reader) nameRoles() {
	r.names = map[string]string{}
	for _, service := range r.ServiceNames() {
		name := service
		if !system.IsServiceName(name) {
			name = "service-" + plainName(service)
			for slices.Contains(slices.AppendSeq(r.ServiceNames(), maps.Values(r.names)), name) {
				name += "-x"
			}
			if service != r.suite {
				r.warnings.add("scenarios and reports call it "+name, service)
			}
		}
		r.names[service] = name
	}
}

// describe returns the project as a system file. Its values have the lines of their origins in the source.
func (r *reader) describe(source *yaml.Node) (*yaml.Node, error) {
	r.nameRoles()
	r.checkNetworks()
	if len(source.Content) == 1 {
		source = source.Content[0]
	}
	roles, addresses := &yaml.Node{Kind: yaml.MappingNode}, r.takenAddresses()
	for _, name := range r.ServiceNames() {
		s, origin := r.Services[name], cmp.Or(child(child(source, "services"), name), source)
		role, err := yamlfile.Node(r.role(s, addresses))
		if err != nil {
			return nil, err
		}
		locate(role, origin)
		if err := r.extend(role, s.Extensions[extension], origin, name); err != nil {
			return nil, err
		}
		roles.Content = append(roles.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: r.names[name], Line: origin.Line}, role)
	}
	top, err := yamlfile.Mapping("name", cmp.Or(plainName(r.Name), "compose"), "roles", roles)
	if err != nil {
		return nil, err
	}
	if err := r.extend(top, r.Extensions[extension], source, ""); err != nil {
		return nil, err
	}
	return top, r.nameSuite(top, source)
}

// extend lays the value of the extension over a mapping. "origin" is the mapping of the source that has the extension.
func (r *reader) extend(into *yaml.Node, value any, origin *yaml.Node, service string) error {
	if value == nil {
		return nil
	}
	own := &yaml.Node{}
	if err := own.Encode(value); err != nil {
		return err
	}
	if own.Kind != yaml.MappingNode {
		r.refusals.add(extension+" must be a mapping (lines with key: value)", service)
		return nil
	}
	locate(own, cmp.Or(child(origin, extension), origin))
	merge(into, own)
	return nil
}

// merge adds the keys of one mapping to another. It merges mappings, and replaces other values.
func merge(into, from *yaml.Node) {
	for pair := range slices.Chunk(from.Content, 2) {
		key, value := pair[0].Value, pair[1]
		if old := child(into, key); old != nil && old.Kind == yaml.MappingNode && value.Kind == yaml.MappingNode {
			merge(old, value)
			continue
		}
		replaced := append(map[string][]string{"ports": {"port_numbers"}, "once": {"may_end", "presumed_end"}, "may_end": {"presumed_end"}}[key], key)
		kept := slices.DeleteFunc(slices.Collect(slices.Chunk(into.Content, 2)), func(old []*yaml.Node) bool { return slices.Contains(replaced, old[0].Value) })
		into.Content = slices.Concat(append(kept, pair)...)
	}
}

// child returns the value of a key; nil if n is nil, or lacks the key.
func child(n *yaml.Node, key string) *yaml.Node {
	for i := 0; n != nil && n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return n.Content[i+1]
		}
	}
	return nil
}

// locate gives each part of n the place of the same key in origin, or else that of the nearest key around it.
func locate(n, origin *yaml.Node) {
	n.Line, n.Column = origin.Line, origin.Column
	for i, inner := range n.Content {
		locate(inner, cmp.Or(child(origin, n.Content[i-i%2].Value), origin))
	}
}
