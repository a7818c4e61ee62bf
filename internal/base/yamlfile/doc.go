// Package yamlfile reads YAML files that people write, and reports every mistake in them at once: each with its line, its column and
// what to write instead.
//
// [Parse] reads a file into a struct and then calls a function that checks the values. That function gets a [Value], which knows its
// place in the file:
//
//	v.At("nodes").Between(s.Nodes, 1, 9)
//
// Unknown keys, keys that appear twice, and wrong types are found without further code. A number in quotes counts as a number. Where
// a tab, a non-breaking space or a Markdown fence causes a mistake, the message names that character.
package yamlfile
