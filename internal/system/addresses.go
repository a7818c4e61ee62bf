package system

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// usesDNS reports whether all nodes find each other through the name server alone.
func (s *System) usesDNS() bool { return s.Compose && len(s.withoutImages()) == 0 }

// Movable returns the services whose nodes may have other addresses after a restart, as under Docker.
func (s *System) Movable() (services []string) {
	if !s.usesDNS() {
		return nil
	}
	if file, err := yamlfile.Node(s); err != nil || tellsAddress(file, false) {
		return nil
	}
	shared := map[string]bool{}
	for _, r := range s.Roles {
		for _, a := range r.Networks {
			shared[a.Service] = true
		}
	}
	isFixed := func(a Attachment) bool { return len(a.Addresses) > 0 && !a.Dynamic || a.Service != "" }
	for _, r := range s.Roles {
		if len(r.Networks) > 0 && !slices.ContainsFunc(r.Networks, isFixed) && !shared[r.Name] {
			services = append(services, r.Name)
		}
	}
	return services
}

var addressValue = regexp.MustCompile(`(^|\.)(` + strings.Join([]string{valueHost, valueURL, valueListen, valueAddr, valueAddrHost, valueLink, valueLinkHost}, "|") + `)(\.|$)`)

// tellsAddress reports whether a part of a system file has a placeholder that may tell a node an address. Those that only the harness
// calls do not count. With freeKeys, the keys of the part are the user's own names.
func tellsAddress(n *yaml.Node, freeKeys bool) (found bool) {
	yamlfile.Expand(n.Value, func(name string) string {
		found = found || addressValue.MatchString(name)
		return ""
	})
	for i, inner := range n.Content {
		key := ""
		if n.Kind == yaml.MappingNode && !freeKeys {
			key = n.Content[i-i%2].Value
		}
		switch key {
		case "client", "prometheus", "url", "http", "send", "pinned":
		case "roles", "env", "files", "files_once", "lists", "processes", "actions", "vary":
			found = found || tellsAddress(inner, true)
		default:
			found = found || tellsAddress(inner, false)
		}
	}
	return found
}
