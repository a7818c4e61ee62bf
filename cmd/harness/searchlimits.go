package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/check"
)

// addSearchFlags lets the user change the limits of the search for a linearization.
func addSearchFlags(cmd *cobra.Command) {
	cmd.Flags().Duration("search-time", 0, "most time for the search for a linearization (default 20s, and 1s for every 5,000 operations)")
	cmd.Flags().Uint32("search-mib", 0, "most memory for that search, in MiB (default 1024)")
}

// searchLimits returns what the flags of addSearchFlags say.
func searchLimits(cmd *cobra.Command) (check.Limits, error) {
	limit, err := cmd.Flags().GetDuration("search-time")
	if err != nil {
		return check.Limits{}, err
	}
	if limit < 0 {
		return check.Limits{}, usage("--search-time is %v: give a positive time, such as 10m", limit)
	}
	mib, err := cmd.Flags().GetUint32("search-mib")
	return check.Limits{Time: limit, MemoryBytes: uint64(mib) << 20}, err
}
