package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/command/proxy"
	"whitewater/internal/launch"
)

func newProxyCommand() *cobra.Command {
	return &cobra.Command{
		Use:                launch.ProxySubcommand + " [ARGUMENT]…",
		Short:              "Act as chaosproxy, with its flags, commands and exit codes",
		DisableFlagParsing: true,
		RunE: func(cmd *cobra.Command, args []string) error {
			return &exit{code: proxy.Run(cmd.Context(), args, cmd.OutOrStdout(), cmd.ErrOrStderr())}
		},
	}
}
