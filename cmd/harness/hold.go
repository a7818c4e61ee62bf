package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/command/up"
)

// addHold defines --hold, and the flags that go with it.
func addHold(cmd *cobra.Command) {
	cmd.Flags().Bool("hold", false, "after a failure, or if the system does not start, keep it running for exec and logs until Ctrl-C or down")
	cmd.Flags().String("dir", up.DefaultDir, "with --hold: the folder by which exec, logs and down find the system")
	cmd.Flags().Bool("publish", false, "with --hold: then open the ports that the services publish, on 127.0.0.1")
	cmd.Flags().Bool("free-ports", false, "with --publish: choose free ports")
	cmd.MarkFlagsMutuallyExclusive("hold", "must-fail")
	cmd.MarkFlagsMutuallyExclusive("hold", "control")
}

// holdOptions returns what the flags of addHold say. A command that lacks them holds nothing.
func holdOptions(cmd *cobra.Command) (f up.Options, hold bool, err error) {
	hold, _ = cmd.Flags().GetBool("hold")
	f.Dir, _ = cmd.Flags().GetString("dir")
	f.Publish, _ = cmd.Flags().GetBool("publish")
	f.FreePorts, _ = cmd.Flags().GetBool("free-ports")
	if !hold && (f.Publish || f.FreePorts || cmd.Flags().Changed("dir")) {
		err = usage("--dir, --publish and --free-ports need --hold: add it, or remove them; --out names the folder for results")
	}
	return f, hold, err
}
