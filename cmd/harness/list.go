package main

import (
	"fmt"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"whitewater/internal/plan"
	"whitewater/scenarios"
)

func newListCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: "List the scenarios of the catalogue",
		Args:  cobra.NoArgs,
		RunE: command(func(cmd *cobra.Command, _ []string) error {
			all, err := plan.Catalogue(scenarios.Files)
			if err != nil {
				return err
			}
			w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 0, 2, ' ', 0)
			fmt.Fprintln(w, "NAME\tNODES\tMUST\tWHAT IT SHOWS")
			for _, s := range all {
				must := "pass"
				if s.ExpectFail != nil {
					must = "fail " + strings.Join(s.ExpectFail.Checks, " or ")
				}
				nodes := "any" // the system file says how many
				if s.Cluster.Nodes > 0 {
					nodes = strconv.Itoa(s.Cluster.Nodes)
				}
				fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", s.Name, nodes, must, s.Summary())
			}
			return w.Flush()
		}).run,
	}
}
