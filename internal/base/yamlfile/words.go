package yamlfile

import "go.yaml.in/yaml/v4"

// Words is a list of words. In a file, a single one needs no brackets.
type Words []string

// UnmarshalYAML implements yaml.Unmarshaler.
func (w *Words) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.ScalarNode {
		*w = Words{n.Value}
		return nil
	}
	return n.Load((*[]string)(w))
}
