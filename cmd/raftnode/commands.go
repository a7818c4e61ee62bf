package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"text/tabwriter"

	"github.com/spf13/pflag"

	"whitewater/internal/base/plural"
	"whitewater/pkg/completion"
)

// command is one command of the command line, such as "raftnode inspect". Without a command, raftnode runs a node.
type command struct {
	name, args, about string
	least, most       int // minimum and maximum number of arguments; -1: no maximum
	// setup defines the flags, and returns what to do when they have been parsed.
	setup func(flags *pflag.FlagSet) action
}

// action carries out a command and returns the exit code.
type action func(args []string, stdout, stderr io.Writer) int

// commands returns all commands in the order of the help.
func commands() []command {
	return []command{
		{"status", "", "show all nodes of a cluster; exit code 1 if nothing commits", 0, 0, statusCommand},
		{"get", "KEY", "print the value of a key", 1, 1, getCommand},
		{"put", "KEY [VALUE]", "set a key to VALUE, or to standard input", 1, 2, putCommand},
		{"delete", "KEY", "delete a key", 1, 1, deleteCommand},
		{"members", "", "show the members, or change them", 0, 0, membersCommand},
		{"transfer", "[NAME]", "make another node the leader", 0, 1, transferCommand},
		{"snapshot", "", "make a node take a snapshot, or download a backup", 0, 0, snapshotCommand},
		{"inspect", "DATA-DIR", "show what a node has on disk", 1, 1, inspectCommand},
		{"verify", "DATA-DIR|BACKUP", "check every byte", 1, 1, verifyCommand},
		{"restore", "BACKUP", "start a new cluster from a backup", 1, 1, restoreCommand},
		{"recover", "--data-dir DIR --yes", "continue with one node after most disks are lost", 0, 0, recoverCommand},
		{"certs", "--out DIR NAME…", "make certificates for trying out TLS", 0, -1, certsCommand},
		{"version", "", "print the version", 0, 0, versionCommand},
	}
}

// runCommand runs the command named by args[0]. ok is false if args is empty or begins with a flag, which means "run a node".
func runCommand(args []string, stdout, stderr io.Writer) (code int, ok bool) {
	if len(args) == 0 || strings.HasPrefix(args[0], "-") {
		return exitOK, false
	}
	if ok, err := completion.Run(args, completionTree, stdout, stderr); ok {
		if err != nil {
			fmt.Fprintf(stderr, "raftnode: %v\n", err)
			return exitSettings, true
		}
		return exitOK, true
	}
	for _, c := range commands() {
		if c.name == args[0] {
			return c.run(args[1:], stdout, stderr), true
		}
	}
	fmt.Fprintf(stderr, "raftnode: unknown command %q: raftnode --help lists them\n", args[0])
	return exitSettings, true
}

// flags returns the command's flags, and the action to run after they are parsed.
func (c command) flags() (*pflag.FlagSet, action) {
	flags := pflag.NewFlagSet(c.name, pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.SortFlags = false
	return flags, c.setup(flags)
}

func (c command) usage() string { return strings.TrimSpace("raftnode " + c.name + " " + c.args) }

func (c command) run(args []string, stdout, stderr io.Writer) int {
	flags, do := c.flags()
	err := flags.Parse(args)
	switch {
	case errors.Is(err, pflag.ErrHelp):
		fmt.Fprintf(stdout, "usage: %s\n\n%s.\n\n%s", c.usage(), strings.ToUpper(c.about[:1])+c.about[1:], completion.FlagHelp(flags, helpWidth))
		return exitOK
	case err == nil && (flags.NArg() < c.least || c.most >= 0 && flags.NArg() > c.most):
		err = fmt.Errorf("got %s: write %s", plural.Count(flags.NArg(), "argument"), c.usage())
	}
	if err != nil {
		return c.misused(stderr, err)
	}
	return do(flags.Args(), stdout, stderr)
}

// misused prints what is wrong with the command line.
func (c command) misused(stderr io.Writer, err error) int {
	fmt.Fprintf(stderr, "raftnode: %s: %v; try raftnode %s --help\n", c.name, err, c.name)
	return exitSettings
}

// listCommands writes a line for each command.
func listCommands(w io.Writer) {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, c := range commands() {
		fmt.Fprintf(table, "  %s\t%s\n", c.usage(), c.about)
	}
	fmt.Fprintf(table, "  raftnode completion bash|zsh|fish\tprint a script that completes commands and flags\n")
	table.Flush()
}

// completionTree returns the flags of a node and all commands, for shells.
func completionTree() completion.Command {
	root := completion.Command{Name: "raftnode", Flags: defaults().flagSet()}
	for _, c := range commands() {
		flags, _ := c.flags()
		root.Commands = append(root.Commands, completion.Command{Name: c.name, Args: c.args, About: c.about, Flags: flags})
	}
	return root
}

// verdict returns a function that turns the result of a check into an exit code. That function also prints the error, if any.
func verdict(stderr io.Writer) func(sound bool, err error) int {
	return func(sound bool, err error) int {
		switch {
		case errors.Is(err, fs.ErrNotExist):
			fmt.Fprintf(stderr, "raftnode: %v\n", err)
			return exitSettings
		case err != nil:
			return fail(stderr, err)
		case !sound:
			return exitFailed
		}
		return exitOK
	}
}
