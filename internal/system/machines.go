package system

import (
	"fmt"
	"slices"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// firstSparePort is the lowest number that a port without a usual number gets on a machine.
const firstSparePort = 10_001

// SpellOut implements [yamlfile.Abbreviated]: ports with numbers become a list of names, and the key port_numbers.
func (*System) SpellOut(file *yaml.Node) {
	spellOutPorts(file)
	for i := 0; file.Kind == yaml.MappingNode && i+1 < len(file.Content); i += 2 {
		if file.Content[i].Value != "roles" {
			continue
		}
		for _, role := range file.Content[i+1].Content {
			spellOutPorts(role)
			yamlfile.Unquote(role, Role{})
		}
	}
}

func spellOutPorts(file *yaml.Node) {
	for i := 0; file.Kind == yaml.MappingNode && i+1 < len(file.Content); i += 2 {
		key, numbers := *file.Content[i], file.Content[i+1]
		if numbers.Kind == yaml.AliasNode {
			numbers = numbers.Alias
		}
		if key.Value != "ports" || numbers.Kind != yaml.MappingNode {
			continue
		}
		names := &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq", Line: numbers.Line, Column: numbers.Column}
		for name := range slices.Chunk(numbers.Content, 2) {
			names.Content = append(names.Content, name[0])
		}
		key.Value, file.Content[i+1] = "port_numbers", names
		file.Content = append(file.Content, &key, numbers)
	}
}

// MachinePorts returns the number of each port on a node's own machine.
func (s *System) MachinePorts() map[string]int {
	usual := map[int]bool{}
	for _, number := range s.PortNumbers {
		usual[number] = true
	}
	numbers, spare := map[string]int{}, firstSparePort
	for _, name := range s.Ports {
		if numbers[name] = s.PortNumbers[name]; numbers[name] != 0 {
			continue
		}
		for usual[spare] {
			spare++
		}
		numbers[name] = spare
		spare++
	}
	return numbers
}

// NeedsProxy reports whether the harness must read the messages of the nodes, which it cannot do between machines.
func (s *System) NeedsProxy() bool { return s.Protocol != "" || s.Traits().Piped }

// WithoutMachines returns a copy of the system that does not ask for machines.
func (s *System) WithoutMachines() *System {
	other := *s
	other.Machines = false
	return &other
}

// NeedsMachines says why the nodes cannot use the proxy instead of machines; "" if they can.
func (s *System) NeedsMachines() string {
	if len(s.Images()) > 0 {
		return "it has nodes in images"
	}
	if most := MaxNodes(&System{Client: s.Client, Peer: s.Peer}); s.Nodes > most {
		return fmt.Sprintf("it has %d nodes, and the proxy connects at most %d", s.Nodes, most)
	}
	if i := slices.IndexFunc(s.Roles, func(r Role) bool { return r.Hostname+r.ContainerName != "" || len(r.Aliases)+len(r.Networks) > 0 }); i >= 0 {
		return "the service " + s.Roles[i].Name + " has a host name of its own"
	}
	if s.Tests.Suite != "" && slices.ContainsFunc(s.Roles, func(r Role) bool { return len(r.Publish) > 0 }) {
		return "its suite calls published ports"
	}
	return ""
}

func (s *System) validateMachines(v yamlfile.Value) {
	most := max(MaxNodes(s), MachineLimit)
	if s.NeedsProxy() {
		most = MaxNodes(s)
	}
	if why := s.NeedsMachines(); s.Nodes < 1 || s.Nodes > most {
		v.At("nodes").Between(s.Nodes, 1, most)
	} else if why != "" && !s.Machines {
		v.At("machines").Wrong("%s: write machines: true", why)
	}
	if s.Machines && s.NeedsProxy() {
		v.At("machines").Wrong("only the proxy reads messages, and there is none between machines: remove machines, or protocol")
	}
	validatePortNumbers(v.At("port_numbers"), s.Ports, s.PortNumbers)
}

func validatePortNumbers(v yamlfile.Value, ports []string, numbers map[string]int) {
	for name := range numbers {
		yamlfile.OneOf(v.At(name), "port", name, ports)
	}
	names := map[int]string{}
	for _, name := range ports {
		number, given := numbers[name]
		if !given {
			continue
		}
		v.At(name).Between(number, 1, 1<<16-1)
		if other, taken := names[number]; taken && other != name {
			v.At(name).Wrong("%d is also the number of %s: choose another", number, other)
		}
		names[number] = name
	}
}
