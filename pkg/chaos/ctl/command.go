package ctl

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"whitewater/pkg/completion"
)

// command is one command of the command line.
type command struct {
	words string // "toxic|t add|a": each word with its short forms
	args  string // its arguments, as the help shows them
	about string
	least int // fewest arguments
	most  int // most arguments; -1: no limit
	setup func(flags *pflag.FlagSet) action
}

// action runs a command after its flags have been parsed.
type action func(ctx context.Context, s *session, args []string) error

// commands returns all commands in the order of the help.
func commands() []command {
	return slices.Concat(nodeCommands(), linkCommands(), toxicCommands(), faultCommands(), partitionCommands(), sourceCommands(), triggerCommands(), serverCommands())
}

// name returns the command without short forms.
func (c command) name() string {
	var words []string
	for word := range strings.FieldsSeq(c.words) {
		first, _, _ := strings.Cut(word, "|")
		words = append(words, first)
	}
	return strings.Join(words, " ")
}

// match returns the number of words in c's name if args begins with that name, and 0 otherwise.
func (c command) match(args []string) int {
	words := strings.Fields(c.words)
	if len(args) < len(words) {
		return 0
	}
	for i, word := range words {
		if !slices.Contains(strings.Split(word, "|"), args[i]) {
			return 0
		}
	}
	return len(words)
}

// find returns the command that args name, and the arguments after it.
func find(args []string) (command, []string, error) {
	if len(args) == 0 {
		return command{}, nil, usagef("no command given")
	}
	var follow []string // the second words of commands that begin with the given word
	for _, c := range commands() {
		if n := c.match(args); n > 0 {
			return c, args[n:], nil
		}
		words := strings.Fields(c.words)
		if len(words) > 1 && slices.Contains(strings.Split(words[0], "|"), args[0]) {
			second, _, _ := strings.Cut(words[1], "|")
			follow = append(follow, second)
		}
	}
	if len(follow) > 0 {
		return command{}, nil, usagef("%s: add one of: %s", args[0], strings.Join(follow, ", "))
	}
	return command{}, nil, usagef("unknown command %q", args[0])
}

// helpWidth is the column at which --help wraps.
const helpWidth = 100

// help returns the help of c.
func (c command) help(flags *pflag.FlagSet) string {
	usage := "chaosproxy ctl " + c.name() + " [flags]"
	if c.args != "" {
		usage += " " + c.args
	}
	about := strings.ToUpper(c.about[:1]) + c.about[1:]
	return fmt.Sprintf("Usage: %s\n\n%s.\n\n%s", usage, about, completion.FlagHelp(flags, helpWidth))
}

// checkArguments reports too few or too many arguments.
func (c command) checkArguments(args []string) error {
	switch {
	case len(args) < c.least:
		return usagef("too few arguments, wanted: %s", c.args)
	case c.most == 0 && len(args) > 0:
		return usagef("unexpected argument %q", args[0])
	case c.most >= 0 && len(args) > c.most:
		return usagef("unexpected argument %q, expected only: %s", args[c.most], c.args)
	}
	return nil
}

// overview returns the help that lists all commands.
func overview(flags *pflag.FlagSet) string {
	var b strings.Builder
	b.WriteString("Usage: chaosproxy ctl [flags] COMMAND [flags] [arguments]\n\nControls a running chaosproxy.\n\nCommands:\n")
	rows := make([][]string, 0, len(commands()))
	for _, c := range commands() {
		rows = append(rows, []string{"  " + c.name() + " " + c.args, c.about})
	}
	b.WriteString(aligned(rows))
	fmt.Fprintf(&b, "\nFlags of every command:\n%s", completion.FlagHelp(flags, helpWidth))
	b.WriteString("\nExit codes: 0 done, 1 rejected or failed, 3 bad command line.\n")
	return b.String()
}

// usageError is an error in the command line.
type usageError struct{ text string }

func (e usageError) Error() string { return e.text }

func usagef(format string, args ...any) error { return usageError{fmt.Sprintf(format, args...)} }
