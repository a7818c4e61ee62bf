package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/command/hunt"
	"whitewater/internal/launch"
)

func newMergeCommand() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "merge DIR...",
		Short: "Join the folders of a hunt's shards into one verdict and one page",
		Long: "Join the folders of a hunt's shards into one verdict and one page. DIR is the folder of a shard, the parent of such\n" +
			"folders, or the result of an earlier merge. A run that was repeated counts once, and a failure is never lost. If shards\n" +
			"are missing, they are named, and a hunt without failures is unknown. The shards' folders are not changed.\n" +
			"A checklist is also unknown if no shard has tried some of its faults. Its command continues the merged folder, without --shard.",
		RunE: command(func(cmd *cobra.Command, dirs []string) error {
			if len(dirs) == 0 {
				return usage("no folder: name the folders of the shards, or their parent")
			}
			return exitWith(hunt.Merge(dirs, out, cmd.OutOrStdout(), cmd.ErrOrStderr()))
		}).run,
	}
	cmd.Flags().StringVar(&out, "out", "", "folder for the result; an earlier merge in it is extended (default: a new folder in "+launch.DefaultOut+")")
	return cmd
}
