package main

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/cluster/attach"
	"whitewater/internal/command/up"
)

func newExecCommand() *cobra.Command {
	var target up.Target
	var c attach.Command
	var variables []string
	var noTerminal, terminal, interactive bool
	cmd := &cobra.Command{
		Use:   "exec [FLAG]… SERVICE COMMAND [ARGUMENT]…",
		Short: "Run a command in a service, after up or test --hold",
		Long: "Run a command in a service that runs, with its files, network, user and variables. Flags must come before SERVICE.\n" +
			"The command gets a terminal if both your input and your output are one.\n\n" +
			"The exit code is that of the command. It is 127 if the program is missing, and 3 if the service cannot be entered.",
		Example: "  harness exec db psql -U postgres\n  harness exec -u root --index 2 api sh", DisableFlagsInUseLine: true,
	}
	flags := cmd.Flags()
	flags.SetInterspersed(false)
	flags.StringVar(&target.Dir, "dir", up.DefaultDir, "folder of the cluster, as given to up --dir")
	flags.IntVar(&target.Index, "index", 0, "number of the replica, from 1 (default: the first that runs)")
	flags.StringVarP(&c.User, "user", "u", "", "run as this user of the image: a name or a number, and optionally a colon and a group")
	flags.StringVarP(&c.Dir, "workdir", "w", "", "run in this folder")
	flags.StringArrayVarP(&variables, "env", "e", nil, "set a variable, as NAME=value, or pass on your own NAME; can be given several times")
	flags.BoolVarP(&c.Detach, "detach", "d", false, "run in the background, without input and output")
	flags.BoolVarP(&noTerminal, "no-tty", "T", false, "give the command no terminal")
	flags.BoolVarP(&terminal, "tty", "t", true, "the opposite of --no-tty")
	flags.BoolVarP(&interactive, "interactive", "i", true, "pass on standard input")
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		if len(args) > 1 && args[1] == "--" {
			args = slices.Delete(args, 1, 2)
		}
		if len(args) < 2 || strings.HasPrefix(args[1], "-") {
			return usage("write the flags, a service, and then a command, as in: %s exec -u root db sh", shell.Program())
		}
		streams := attach.Streams{In: cmd.InOrStdin(), Out: cmd.OutOrStdout(), Err: cmd.ErrOrStderr()}
		if !interactive {
			streams.In = strings.NewReader("")
		}
		if terminal && !noTerminal && !c.Detach && attach.SizeOf(streams.Out) != nil {
			c.Terminal = attach.SizeOf(streams.In)
		}
		c.Words, c.Env = args[1:], withValues(variables)
		code, err := target.Exec(cmd.Context(), args[0], c, streams)
		if code == 0 && err == nil {
			return nil
		}
		return &exit{cmp.Or(code, exitUsage), err}
	}).run
	return cmd
}

// withValues gives each name without a value that of the user's environment. It leaves out a name that is not set there.
func withValues(variables []string) (all []string) {
	for _, variable := range variables {
		if strings.Contains(variable, "=") {
			all = append(all, variable)
		} else if value, set := os.LookupEnv(variable); set {
			all = append(all, variable+"="+value)
		}
	}
	return all
}
