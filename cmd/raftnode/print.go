package main

import (
	"fmt"
	"io"
	"text/tabwriter"

	"github.com/spf13/pflag"

	"whitewater/internal/base/version"
	"whitewater/pkg/completion"
)

// visitSettings calls visit for each flag except --print-config and --version.
func visitSettings(f *pflag.FlagSet, visit func(name, value string)) {
	f.VisitAll(func(flag *pflag.Flag) {
		if flag.Name != "print-config" && flag.Name != "version" {
			visit(flag.Name, orDash(flag.Value.String()))
		}
	})
}

// print writes a table of all settings: name, value and source.
func (c *config) print(w io.Writer, f *pflag.FlagSet) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	visitSettings(f, func(name, value string) { fmt.Fprintf(table, "%s\t%s\t%s\n", name, value, c.sources[name]) })
	return table.Flush()
}

// summary returns all settings in one line.
func summary(f *pflag.FlagSet) string {
	line := "settings"
	visitSettings(f, func(name, value string) { line += " " + name + "=" + value })
	return line
}

func orDash(value string) string {
	if value == "" {
		return "-"
	}
	return value
}

// versionLine is the output of --version and the first line that a node prints.
func versionLine() string { return "raftnode " + version.String() }

func versionCommand(*pflag.FlagSet) action {
	return func(_ []string, stdout, _ io.Writer) int {
		fmt.Fprintln(stdout, versionLine())
		return exitOK
	}
}

// helpWidth is the column at which --help wraps.
const helpWidth = 100

// usage prints the text of --help.
func usage(w io.Writer, f *pflag.FlagSet) {
	fmt.Fprint(w, `Runs one node of a replicated key-value store:

  raftnode --id NAME (--local N | --peers NAME=HOST:PORT,…) [flags]
  raftnode --id NAME --join --cluster-id ID --rpc-listen HOST:PORT [flags]

or does something else; raftnode COMMAND --help shows the flags of a command:

`)
	listCommands(w)
	fmt.Fprintf(w, `
Flags of a node. Each can also be set by an environment variable: RAFTNODE_RPC_LISTEN stands for
--rpc-listen. The flag takes precedence.

%s`, completion.FlagHelp(f, helpWidth))
}
