package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/up"
	"whitewater/internal/launch"
)

func newUpCommand() *cobra.Command {
	var f up.Options
	cmd := &cobra.Command{
		Use:   "up [SYSTEM|--lab DIR]",
		Short: "Start a compose file or another system in the background, with a live page",
		Long: "Start the nodes of a system, and return when all are ready. SYSTEM is what the command test takes; the default is raftnode.\n" +
			"A system with built-in clients gets a light load. On the page whose address is printed, you can see and break the cluster.\n" +
			"The commands exec and logs reach its services. It runs until the command down stops it.\n\n" +
			"Ports: console 8470, proxy API 8474, links 7201…; of raftnode HTTP 8101…, RPC 7101…",
		Args: cobra.MaximumNArgs(1), ValidArgsFunction: cobra.FixedCompletions(launch.SystemNames(), cobra.ShellCompDirectiveDefault),
		RunE: command(func(cmd *cobra.Command, args []string) error {
			f.Arguments = slices.Concat(shell.Flags(cmd.Flags(), "dir", "foreground"), []string{"--"}, args)
			if f.Lab != "" && len(args) > 0 {
				return usage("name either a system, or a lab's Raft with --lab")
			}
			if cmd.Flags().Changed("nodes") && f.Nodes < 1 {
				return usage("--nodes %d: must be at least 1", f.Nodes)
			}
			if cmd.Flags().Changed("system") || len(args) == 0 && !cmd.Flags().Changed("file") {
				args = append(args, f.System)
			}
			if f.System, args = f.Named(args); len(args) > 0 {
				return usage("name the system once: as an argument, with --system, or with -f")
			}
			return up.Up(cmd.Context(), f, cmd.OutOrStdout())
		}).run,
	}
	addLoad(cmd, &f.Variant)
	cmd.Flags().BoolVar(&f.Publish, "publish", false, "open the ports that the services publish, on 127.0.0.1")
	cmd.Flags().StringVar(&f.Dir, "dir", up.DefaultDir, "folder for state, data and logs")
	cmd.Flags().StringVar(&f.System, "system", launch.OwnNode, "path of a system file, or one of "+strings.Join(launch.SystemNames(), ", "))
	addLab(cmd, &f.Lab)
	cmd.MarkFlagsMutuallyExclusive("lab", "system")
	cmd.MarkFlagsMutuallyExclusive("lab", "file")
	cmd.Flags().IntVar(&f.Nodes, "nodes", 0, "number of nodes (default: that of the system file)")
	cmd.Flags().StringArrayVar(&f.Set, "set", nil, "run raftnode with this flag, as in heartbeat-interval=80ms; can be given several times")
	cmd.Flags().StringVar(&f.Bin, "nodes-bin", "", binUsage)
	addTokenFile(cmd, &f.TokenFile)
	cmd.Flags().BoolVar(&f.Foreground, "foreground", false, "stay in the foreground until Ctrl-C")
	cmd.Flags().BoolVar(&f.FreePorts, "free-ports", false, "choose free ports, also for --publish, so that several clusters can be up, each with its own --dir")
	cmd.Flags().BoolVar(&f.Disks, "disks", false, "put the nodes on disks that can lose power; writes become slower")
	cmd.Flags().BoolVar(&f.Tour, "tour", false, "print the address of a tour: Raft in six steps, on this cluster")
	cmd.Flags().IntVar(&f.ReadyFD, "ready-fd", 0, "")
	if err := cmd.Flags().MarkHidden("ready-fd"); err != nil {
		panic(err) // the flag is defined above
	}
	return cmd
}

func newDownCommand() *cobra.Command {
	var dir string
	cmd := &cobra.Command{
		Use:   "down",
		Short: "Stop the cluster that up started, or that test --hold keeps",
		Args:  cobra.NoArgs,
		RunE:  command(func(cmd *cobra.Command, _ []string) error { return up.Down(dir, cmd.OutOrStdout()) }).run,
	}
	cmd.Flags().StringVar(&dir, "dir", up.DefaultDir, "folder of the cluster, as given to up --dir")
	return cmd
}
