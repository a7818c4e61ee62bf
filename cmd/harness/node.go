package main

import (
	"errors"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/up"
	"whitewater/internal/report/console"
)

func newNodeCommand() *cobra.Command {
	var dir string
	group := &cobra.Command{
		Use:   "node",
		Short: "Act on a node of the cluster that up started",
		Long: "Act on a node of the cluster that up started.\n" +
			"NODE is a name such as n1, or leader or follower. These two wait until a node leads.",
		Args: cobra.NoArgs,
		RunE: command(func(*cobra.Command, []string) error {
			return usage("no action: use kill, restart or another that %s node --help lists, and the name of a node", shell.Program())
		}).run,
	}
	group.PersistentFlags().StringVar(&dir, "dir", up.DefaultDir, "folder of the cluster, as given to up --dir")
	actions := map[string]string{
		console.Restart: "Restart a node; a running node is killed first", console.Resume: "Continue a paused node",
		console.Isolate: "Cut all links of a node", console.Heal: "End the faults on the links of a node",
		console.Transfer: "Make a node the leader", console.Snapshot: "Make a node take a snapshot",
		console.Add: "Make a node a member, and start it", console.Remove: "Remove a node from the members, and end it",
	}
	for _, f := range console.NodeFaults() {
		actions[f.Name] = "A fault that " + f.Text
	}
	for action, short := range actions {
		group.AddCommand(&cobra.Command{
			Use: action + " NODE", Short: short, Args: cobra.ExactArgs(1),
			RunE: command(func(cmd *cobra.Command, args []string) error {
				return ask(cmd, dir, console.Action{Do: action, Node: args[0]})
			}).run,
		})
	}
	return group
}

func newLoadCommand() *cobra.Command {
	var dir string
	actions := map[string]string{"start": console.StartLoad, "stop": console.StopLoad}
	cmd := &cobra.Command{
		Use:       "load start|stop",
		Short:     "Start or stop the clients of the cluster that up started",
		Args:      cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
		ValidArgs: []string{"start", "stop"},
		RunE: command(func(cmd *cobra.Command, args []string) error {
			return ask(cmd, dir, console.Action{Do: actions[args[0]]})
		}).run,
	}
	cmd.Flags().StringVar(&dir, "dir", up.DefaultDir, "folder of the cluster, as given to up --dir")
	return cmd
}

func ask(cmd *cobra.Command, dir string, a console.Action) error {
	err := up.Ask(cmd.Context(), dir, a, cmd.OutOrStdout())
	if _, ok := errors.AsType[up.RefusedError](err); ok {
		return &exit{exitFail, err}
	}
	return err
}
