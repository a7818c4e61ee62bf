package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"

	"github.com/spf13/cobra"

	"whitewater/internal/launch"
)

func newOpenCommand() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "open [RUN]",
		Short: "Open the report of a run in a browser (default: the newest run)",
		Long: "Open the report of a run in a browser. RUN is the folder of a run, or of one scenario in it. Without RUN, the newest run\n" +
			"is opened. Where there is no desktop, the command only prints the path of the report.",
		Args: cobra.MaximumNArgs(1),
		RunE: command(func(cmd *cobra.Command, args []string) error {
			path, err := launch.FindReport(out, slices.Concat(args, []string{""})[0])
			if err != nil {
				return err
			}
			if _, err := fmt.Fprintln(cmd.OutOrStdout(), path); err != nil {
				return err
			}
			return browse(path)
		}).run,
	}
	cmd.Flags().StringVar(&out, "out", launch.DefaultOut, "folder with the runs, as given to run")
	return cmd
}

// browse opens a file with the desktop's browser, if there is a desktop.
func browse(path string) error {
	program := "xdg-open"
	if runtime.GOOS == "darwin" {
		program = "open"
	} else if os.Getenv("DISPLAY") == "" && os.Getenv("WAYLAND_DISPLAY") == "" {
		return nil
	}
	if _, err := exec.LookPath(program); err != nil {
		return nil
	}
	if output, err := exec.Command(program, path).CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w: %s", program, path, err, output)
	}
	return nil
}
