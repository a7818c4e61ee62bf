package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/maelstrom"
	relay "whitewater/internal/network/maelstrom"
)

func newMaelstromCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "maelstrom",
		Short: "Take the place of Maelstrom, with its commands and flags",
		Long:  "Run the commands of Maelstrom's tutorial and of the Gossip Glomers. A link to the harness that is named maelstrom does the same.",
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			return usage("no command: use test or serve; --help after each describes it")
		},
	}
	cmd.AddCommand(newMaelstromTestCommand(), newMaelstromServeCommand())
	return cmd
}

func newMaelstromTestCommand() *cobra.Command {
	var test maelstrom.Test
	cmd := &cobra.Command{
		Use:   "test -w WORKLOAD --bin PROGRAM [-- ARGUMENT…]",
		Short: "Test a node with one of Maelstrom's workloads, and print its figures",
		Long: "Start processes of PROGRAM as nodes, let clients call them, and judge what they saw.\n\n" +
			"Exit codes: 0 pass, 1 fail, 2 unknown or interrupted, 3 usage, 4 an error of the harness itself.",
	}
	test.AddFlags(cmd.Flags())
	cmd.RunE = command(func(cmd *cobra.Command, args []string) error {
		h := maelstrom.Harness{Out: cmd.OutOrStdout(), Command: shell.Program() + " maelstrom"}
		if filepath.Base(os.Args[0]) == "maelstrom" {
			h.Command = shell.Program()
		}
		return exitWith(test.Run(cmd.Context(), h, args))
	}).run
	return cmd
}

func newMaelstromServeCommand() *cobra.Command {
	var host, store string
	var port uint16
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Show the reports of all tests in a browser",
		Args:  cobra.NoArgs,
		RunE: command(func(cmd *cobra.Command, _ []string) error {
			return maelstrom.Serve(cmd.Context(), cmd.OutOrStdout(), store, net.JoinHostPort(host, strconv.Itoa(int(port))))
		}).run,
	}
	cmd.Flags().StringVarP(&host, "host", "b", "127.0.0.1", "listen on this address")
	cmd.Flags().Uint16VarP(&port, "port", "p", 8080, "listen on this port")
	cmd.Flags().StringVar(&store, "store", maelstrom.DefaultStore, "folder of the results")
	return cmd
}

func newRelayCommand() *cobra.Command {
	o := relay.RelayOptions{Stdout: os.Stdout, Stderr: os.Stderr}
	var messages string
	cmd := &cobra.Command{
		Use:    maelstrom.RelayCommand + " PROGRAM [ARGUMENT]…",
		Short:  "Carry the messages of a program that was written for Maelstrom",
		Hidden: true,
		Args:   cobra.MinimumNArgs(1),
		RunE: command(func(cmd *cobra.Command, args []string) error {
			file, err := os.OpenFile(messages, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
			if err != nil {
				return fmt.Errorf("--messages: %w", err)
			}
			o.Program, o.Args, o.Messages = args[0], args[1:], file
			err = errors.Join(relay.RunRelay(cmd.Context(), o), file.Close())
			if ended, ok := errors.AsType[*relay.ProgramError](err); ok { // the run reports this as the exit of the node
				fmt.Fprintln(o.Stderr, err)
				return &exit{code: ended.Code}
			}
			return err
		}).run,
	}
	cmd.Flags().StringVar(&o.ID, "id", "", "name of the node")
	cmd.Flags().StringSliceVar(&o.Nodes, "nodes", nil, "names of all nodes")
	cmd.Flags().StringVar(&o.Listen, "listen", "", "host:port for other relays")
	cmd.Flags().StringToStringVar(&o.Peers, "peers", nil, "address of each other node, as in n2=127.0.0.1:7202")
	cmd.Flags().StringVar(&o.Hub, "hub", "", "host:port of the harness")
	cmd.Flags().StringVar(&o.Cluster, "cluster", "", "name of the cluster at the harness")
	cmd.Flags().StringVar(&o.Socket, "socket", "", "Unix socket of the harness, which then carries all messages")
	cmd.Flags().StringVar(&messages, "messages", "", "file that gets all messages of the program")
	cmd.Flags().StringVar(&o.StderrFile, "stderr", "", "file to which the program itself writes its standard error")
	cmd.Flags().BoolVar(&o.Topology, "topology", false, "send the program a topology")
	cmd.Flags().StringVar(&o.Shape, "shape", "", "the name of that topology")
	return cmd
}
