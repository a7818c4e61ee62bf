package main

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"whitewater/internal/base/reference"
	"whitewater/pkg/chaos/ctl"
)

var update = flag.Bool("update", false, "rewrite docs/reference/commands.md")

func TestReference_Commands(t *testing.T) {
	t.Setenv(ctl.TokenVariable, "") // it is the default of a flag
	root := newRootCommand("harness")
	if !root.AllChildCommandsHaveGroup() {
		t.Error("a command is in no group of the help")
	}
	index, sections := reference.Head("group", "command", "what it does"), ""
	for _, group := range root.Groups() {
		title := group.ID
		for _, c := range root.Commands() {
			if c.GroupID == group.ID && !c.Hidden {
				index += reference.Row(title, fmt.Sprintf("[`%s`](#harness-%[1]s)", c.Name()), reference.Sentence(c.Short))
				sections += commandSection(c)
				title = ""
			}
		}
	}
	blocks := map[string]string{"examples": indented(root.Example, "  "), "index": index, "commands": sections}
	if err := reference.Page("../../docs/reference/commands.md", blocks, *update); err != nil {
		t.Error(err)
	}
}

func indented(text, by string) string {
	return "\n" + by + strings.ReplaceAll(text, "\n", "\n"+by) + "\n\n"
}

// commandSection describes a command and its subcommands.
func commandSection(c *cobra.Command) string {
	text := strings.Repeat("#", len(strings.Fields(c.CommandPath()))) + " " + c.CommandPath() + "\n" + indented(c.UseLine(), "    ")
	text += strings.ReplaceAll(strings.TrimSpace(cmp.Or(c.Long, reference.Sentence(c.Short))), "\n  ", "\n    ") + "\n\n"
	if c.Example != "" {
		text += "For example:\n" + indented(c.Example, "  ")
	}
	rows := ""
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			rows += flagRow(f)
		}
	})
	if rows != "" {
		text += reference.Head("flag", "default", "meaning") + rows + "\n"
	}
	for _, sub := range c.Commands() {
		if !sub.Hidden {
			text += commandSection(sub)
		}
	}
	return text
}

func flagRow(f *pflag.Flag) string {
	value, meaning := pflag.UnquoteUsage(f)
	names := []string{strings.TrimSpace("--" + f.Name + " " + strings.TrimSuffix(value, "Array"))}
	if f.Shorthand != "" {
		names = append(names, "-"+f.Shorthand)
	}
	preset := reference.Code(f.DefValue)
	if slices.Contains([]string{"", "0", "0s", "false", "[]"}, f.DefValue) {
		preset = ""
	} else if f.Name == "parallel" { // the page must be the same on every host
		preset = "[depends on the host](#parallel-runs)"
	}
	return reference.Row(reference.Code(names...), preset, meaning)
}
