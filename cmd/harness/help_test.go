package main

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func helpOf(cmd *cobra.Command) string {
	var out strings.Builder
	cmd.SetOut(&out)
	cmd.InitDefaultHelpFlag()
	cmd.HelpFunc()(cmd, nil)
	return out.String()
}

// TestHelp_EveryCommand: the lines fit, each flag is listed once, and a command with groups leaves no flag out of them.
func TestHelp_EveryCommand(t *testing.T) {
	commands := []*cobra.Command{newRootCommand("harness")}
	for len(commands) > 0 {
		cmd := commands[0]
		commands = append(commands[1:], cmd.Commands()...)
		help := helpOf(cmd)
		for line := range strings.SplitSeq(help, "\n") {
			if utf8.RuneCountInString(line) > maxHelpWidth {
				t.Errorf("%s: this line is too long: %s", cmd.CommandPath(), line)
			}
		}
		_, others, _ := strings.Cut(help, otherFlags)
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			row := regexp.MustCompile(`(?m)^  (-\w,|   ) --` + f.Name + `[ [\n]`)
			if count := len(row.FindAllString(help, -1)); count != 1 && !f.Hidden {
				t.Errorf("%s lists --%s %d times", cmd.CommandPath(), f.Name, count)
			}
			if f.Name != "help" && row.MatchString(others) {
				t.Errorf("%s: --%s is in no group: add it to flagGroupsOf", cmd.CommandPath(), f.Name)
			}
		})
	}
}

func TestHelp_EverydayFlagsComeFirst(t *testing.T) {
	want := regexp.MustCompile(`(?s)\[flags\]\n\nEveryday flags:\n +--suite .* --for .* --first.* --faults .* (forget|lacks)\n.*\nCompose files:\n`)
	for _, name := range []string{"checklist", "hunt"} {
		cmd, _, err := newRootCommand("bin/harness").Find([]string{name})
		if err != nil {
			t.Fatal(err)
		}
		if help := helpOf(cmd); !want.MatchString(help) {
			t.Errorf("%s --help does not match %s:\n%s", name, want, help)
		}
	}
}
