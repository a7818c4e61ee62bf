package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/launch"
)

const mostCount = 1_000_000

// addCount defines --count.
func addCount(cmd *cobra.Command, c *launch.Choices) {
	cmd.Flags().IntVar(&c.Count, "count", 1, "run each scenario this many times with new seeds, keep only the runs that did not pass, and count the failures by check")
}

func checkCount(count int, hold bool) error {
	if count < 1 || count > mostCount {
		return usage("--count %d: must be from 1 to %d", count, mostCount)
	}
	if count > 1 && hold {
		return usage("--hold keeps one run, but --count %d makes many: find a failure with --count, then add --hold to the command that repeats it", count)
	}
	return nil
}
