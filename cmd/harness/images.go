package main

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"whitewater/internal/base/ids"
	"whitewater/internal/launch"
	"whitewater/internal/system/image"
)

func addLoad(cmd *cobra.Command, v *launch.Variant) {
	cmd.Flags().StringArrayVar(&v.Load, "load", nil, "look for images in this archive of docker save, or OCI folder; can be given several times")
	cmd.Flags().StringArrayVarP(&v.Files, "file", "f", nil, "a compose file, in place of SYSTEM; given several times, later files override earlier ones")
	cmd.Flags().StringSliceVar(&v.Without, "without", nil, "leave out these services of a compose file, such as one that needs Docker's socket")
	cmd.Flags().StringArrayVar(&v.Profiles, "profile", nil, "also start the services of a compose file that have this profile; can be given several times")
	cmd.Flags().StringArrayVar(&v.EnvFiles, "env-file", nil, "read the variables of a compose file from this file instead of .env; can be given several times")
}

func newImagesCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "images", Short: "Remove what container images have left on this host", Args: cobra.NoArgs}
	cmd.RunE = command(func(*cobra.Command, []string) error { return usage("images needs a command: use clear or release") }).run
	cmd.AddCommand(&cobra.Command{
		Use: "clear", Short: "Empty the cache of unpacked images", Args: cobra.NoArgs, RunE: command(clearImages).run,
	}, &cobra.Command{
		Use: "release FOLDER", Short: "Make the files of a run yours again, if all its processes were killed at once", Args: cobra.ExactArgs(1),
		RunE: command(releaseFolder).run,
	})
	return cmd
}

func clearImages(cmd *cobra.Command, _ []string) error {
	dir, err := image.CacheDir()
	if err != nil {
		return usage("%w", err)
	}
	count, err := image.Clear(dir)
	if err != nil {
		return usage("%w", err)
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "images removed from %s: %d\n", dir, count)
	return err
}

func releaseFolder(_ *cobra.Command, args []string) error {
	if os.Geteuid() == 0 {
		return usage("root can delete %s as it is: run this command as the user who started the run", args[0])
	}
	if err := ids.GiveBack(args[0]); err != nil {
		return usage("%w", err)
	}
	return nil
}
