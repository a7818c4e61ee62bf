package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"whitewater/pkg/completion"
)

// The help is as wide as the terminal, within these limits.
const (
	minHelpWidth = 80
	maxHelpWidth = 100
)

// printHelp prints the help of a command, with wrapped lines and grouped flags.
func printHelp(cmd *cobra.Command, _ []string) {
	out := cmd.OutOrStdout()
	width := helpWidth(out)
	section := func(title, body string) {
		if body != "" {
			fmt.Fprintf(out, "\n%s:\n%s\n", title, strings.TrimRight(body, "\n"))
		}
	}
	for line := range strings.Lines(cmp.Or(cmd.Long, cmd.Short)) {
		if strings.HasPrefix(line, " ") { // a command to copy
			fmt.Fprintln(out, strings.TrimRight(line, "\n"))
		} else {
			fmt.Fprint(out, wrapAfter("", line, width))
		}
	}
	if cmd.HasAvailableSubCommands() {
		section("Usage", "  "+cmd.CommandPath()+" COMMAND")
	} else {
		section("Usage", "  "+cmd.UseLine())
	}
	section("Aliases", strings.Join(append([]string{""}, cmd.Aliases...), "  "))
	section("Examples", cmd.Example)
	for _, group := range cmd.Groups() {
		section(group.ID, commandList(cmd, group.ID, width))
	}
	section("Commands", commandList(cmd, "", width))
	for _, group := range groupFlags(cmd) {
		section(group.Name(), completion.FlagHelp(group, width))
	}
	if cmd.HasAvailableSubCommands() {
		fmt.Fprintf(out, "\n%s COMMAND --help describes a command.\n", cmd.CommandPath())
	}
}

func helpWidth(out io.Writer) int {
	if file, ok := out.(*os.File); ok {
		if width, _, err := term.GetSize(int(file.Fd())); err == nil {
			return min(max(width, minHelpWidth), maxHelpWidth)
		}
	}
	return maxHelpWidth
}

// commandList describes the subcommands of one group.
func commandList(cmd *cobra.Command, group string, width int) string {
	var list strings.Builder
	for _, sub := range cmd.Commands() {
		if sub.GroupID == group && !sub.Hidden {
			list.WriteString(wrapAfter(fmt.Sprintf("  %-*s ", sub.NamePadding(), sub.Name()), sub.Short, width))
		}
	}
	return list.String()
}

// wrapAfter returns label and text in lines of at most width columns. All lines of the text begin in the same column.
func wrapAfter(label, text string, width int) string {
	var done strings.Builder
	line := label
	for i, word := range strings.Fields(text) {
		switch {
		case i == 0:
			line += word
		case utf8.RuneCountInString(line+" "+word) <= width:
			line += " " + word
		default:
			done.WriteString(line + "\n")
			line = strings.Repeat(" ", len(label)) + word
		}
	}
	return done.String() + line + "\n"
}
