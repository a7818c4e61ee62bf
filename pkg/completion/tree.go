package completion

import (
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Command is a program, or one of its commands, for programs that do not use cobra.
type Command struct {
	Name     string
	Args     string // as in the usage text; if Args contains FILE, DIR or BACKUP, the shell completes file names
	About    string
	Flags    *pflag.FlagSet // nil: none
	Commands []Command
}

// Run handles the "completion" subcommand, which prints a shell script, and the hidden subcommands that this script calls to get
// suggestions. For any other args, it does nothing and ok is false.
func Run(args []string, program func() Command, stdout, stderr io.Writer) (ok bool, err error) {
	if len(args) == 0 || args[0] != Name && args[0] != cobra.ShellCompRequestCmd && args[0] != cobra.ShellCompNoDescRequestCmd {
		return false, nil
	}
	tree := program()
	root := tree.cobra()
	root.AddCommand(NewCommand(tree.Name))
	root.CompletionOptions.DisableDefaultCmd = true
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetHelpCommand(&cobra.Command{Hidden: true}) // these programs have --help, but no "help" subcommand
	AddValues(root)
	describe(root)
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	return true, root.Execute()
}

// describe removes the backquotes from the help texts of all flags. They mark the name of a flag's value, and a shell would show them.
func describe(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) { _, f.Usage = pflag.UnquoteUsage(f) })
	for _, below := range cmd.Commands() {
		describe(below)
	}
}

// cobra converts c and its subcommands to cobra commands. They are only used for completion: running one does nothing.
func (c Command) cobra() *cobra.Command {
	cmd := &cobra.Command{Use: c.Name, Short: c.About, Run: func(*cobra.Command, []string) {}}
	if !strings.Contains(c.Args, "FILE") && !strings.Contains(c.Args, "DIR") && !strings.Contains(c.Args, "BACKUP") {
		cmd.ValidArgsFunction = cobra.NoFileCompletions
	}
	if c.Flags != nil {
		cmd.Flags().AddFlagSet(c.Flags)
	}
	for _, below := range c.Commands {
		cmd.AddCommand(below.cobra())
	}
	return cmd
}
