package main

import (
	"cmp"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"whitewater/internal/command/observer"
)

// The variables that the commands of raftnode read, too.
const (
	nodeURLVariable   = "RAFTNODE_URL"
	nodeCAVariable    = "RAFTNODE_TLS_CA"
	nodeTokenVariable = "RAFTNODE_TOKEN_FILE"
)

func newObserveCommand() *cobra.Command {
	var o observer.Options
	var urls string
	cmd := &cobra.Command{
		Use:   "observe [ADDRESS...]",
		Short: "Judge a running raftnode cluster by its metrics",
		Long: "Scrape raftnodes that you have started yourself, and judge heartbeats, commits and one leader for each term.\n" +
			"Give the ADDRESS of each member: the HOST:PORT where it listens for clients, or its URL. Only --write changes the cluster.\n" +
			"The verdict is unknown if a member does not answer, if there is a second cluster, or if the cluster can commit nothing at the end.",
		Example: "  harness observe --local 3 --write probe\n" +
			"  harness observe a:8101 b:8101 c:8101 --tls-ca ca.crt --token-file token",
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: command(func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("write") && o.WriteKey == "" {
				return usage("--write is empty: name a key that may be overwritten")
			}
			if o.Local == 0 && len(args) == 0 {
				urls = cmp.Or(urls, os.Getenv(nodeURLVariable))
			}
			if urls != "" {
				args = append(args, urls)
			}
			for _, list := range args {
				o.Addresses = append(o.Addresses, strings.Split(list, ",")...)
			}
			o.CAFile = cmp.Or(o.CAFile, os.Getenv(nodeCAVariable))
			o.TokenFile = cmp.Or(o.TokenFile, os.Getenv(nodeTokenVariable))
			return exitWith(observer.Observe(cmd.Context(), o, cmd.OutOrStdout()))
		}).run,
	}
	cmd.Flags().IntVar(&o.Local, "local", 0, "number of nodes that were started with raftnode --local, in place of their addresses")
	cmd.Flags().StringVar(&urls, "url", "", "the addresses, with commas between them; or set "+nodeURLVariable)
	cmd.Flags().DurationVar(&o.For, "for", 5*time.Second, "how long to watch")
	cmd.Flags().DurationVar(&o.Wait, "wait", 15*time.Second, "how long to wait first until all nodes answer and have a leader")
	cmd.Flags().StringVar(&o.WriteKey, "write", "", "overwrite this `key` up to ten times a second, to test that writes commit")
	cmd.Flags().StringVar(&o.Out, "out", "", "write a report, result.json and junit.xml into a new folder in this `folder`")
	cmd.Flags().StringVar(&o.CAFile, "tls-ca", "", "PEM file with the authorities that sign the nodes' certificates; or set "+nodeCAVariable)
	cmd.Flags().StringVar(&o.TokenFile, "token-file", "", "file whose first line is a token that the nodes accept; or set "+nodeTokenVariable)
	return cmd
}
