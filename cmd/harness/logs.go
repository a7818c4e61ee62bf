package main

import (
	"strconv"

	"github.com/spf13/cobra"

	"whitewater/internal/cluster/attach"
	"whitewater/internal/command/logs"
	"whitewater/internal/command/up"
)

func newLogsCommand() *cobra.Command {
	var target up.Target
	var o logs.Options
	var follow bool
	var tail string
	cmd := &cobra.Command{
		Use:   "logs [SERVICE]…",
		Short: "Print the output of services",
		Long: "Print the standard output and the standard error of services, by default of all.\n" +
			"It reads the last cluster of up or test --hold, even if that has stopped, or the run that --dir names.",
		Example: "  harness logs -f --tail 20 api db",
		RunE: command(func(cmd *cobra.Command, args []string) (err error) {
			if o.Tail = logs.All; tail != "all" {
				if o.Tail, err = strconv.Atoi(tail); err != nil || o.Tail < logs.All {
					return usage("--tail %s: write a number of lines, or all", tail)
				}
			}
			o.Terminal = attach.SizeOf(cmd.OutOrStdout()) != nil
			return target.Logs(cmd.Context(), args, follow, o, cmd.OutOrStdout())
		}).run,
	}
	cmd.Flags().StringVar(&target.Dir, "dir", up.DefaultDir, "folder of the cluster, as given to up --dir, or of a run")
	cmd.Flags().IntVar(&target.Index, "index", 0, "number of the replica, from 1 (default: all)")
	cmd.Flags().BoolVarP(&follow, "follow", "f", false, "go on printing new lines until the cluster stops")
	cmd.Flags().StringVarP(&tail, "tail", "n", "all", "print only so many of the last lines of each node")
	cmd.Flags().BoolVar(&o.NoPrefix, "no-log-prefix", false, "do not put the name of the node before each line")
	return cmd
}
