package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/version"
	"whitewater/pkg/completion"
)

const rootExamples = `  harness checklist compose.yaml --suite 'pytest e2e'  # try each distinct fault
  harness hunt compose.yaml --suite 'pytest e2e'       # try random faults
  harness test etcd leader-kill                        # run one scenario
  harness open                                         # open the newest report`

// newRootCommand returns the program's commands, in the groups that its help shows.
func newRootCommand(program string) *cobra.Command {
	root := &cobra.Command{
		Use:           program,
		Short:         "Run a distributed system under faults and check what it did",
		Example:       rootExamples,
		Version:       version.String(),
		SilenceUsage:  true,
		SilenceErrors: true,
		Args:          cobra.NoArgs,
		RunE: command(func(*cobra.Command, []string) error {
			return usage("no command: use doctor to check this host, init to describe your system, then checklist, test or hunt; %s --help lists all commands", shell.Program())
		}).run,
	}
	root.SetVersionTemplate("harness {{.Version}}\n")
	root.Flags().Bool("version", false, "print the version and exit")
	root.CompletionOptions.DisableDefaultCmd = true
	group := func(title string, commands ...*cobra.Command) {
		root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
		for _, c := range commands {
			c.GroupID = title
		}
		root.AddCommand(commands...)
	}
	const others = "Other commands"
	group("Get started", newDoctorCommand(), newInitCommand(), newValidateCommand())
	group("Find bugs", newChecklistCommand(), newTestCommand(), newHuntCommand(), newRunCommand(), newListCommand(), newMaelstromCommand())
	group("Work with results", newOpenCommand(), newCheckCommand(), newExportCommand(), newMergeCommand())
	group("Explore a live cluster", newUpCommand(), newExecCommand(), newLogsCommand(), newNodeCommand(), newLoadCommand(), newDownCommand(), newObserveCommand())
	group(others, newSchemaCommand(), newImagesCommand(), newProxyCommand(), newRelayCommand(), newVersionCommand(), completion.NewCommand("harness"))
	root.SetHelpFunc(printHelp)
	root.SetHelpCommandGroupID(others)
	completion.AddValues(root)
	return root
}
