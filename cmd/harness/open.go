package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/spf13/cobra"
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
			path, err := findReport(out, slices.Concat(args, []string{""})[0])
			if err != nil {
				return err
			}
			if _, err := fmt.Fprintln(cmd.OutOrStdout(), path); err != nil {
				return err
			}
			return browse(path)
		}).run,
	}
	cmd.Flags().StringVar(&out, "out", defaultOut, "folder with the runs, as given to run")
	return cmd
}

// findReport returns the path of a run's report. If run is "", it uses the newest run in the folder given by --out.
func findReport(out, run string) (string, error) {
	if run != "" {
		found, err := reportIn(run)
		if errors.Is(err, fs.ErrNotExist) {
			return "", usage("%s: no report there: name the folder of a run, such as one of those in %s", run, out)
		}
		return found, err
	}
	folders, err := os.ReadDir(out)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	for _, folder := range slices.Backward(folders) { // the names begin with the time
		found, err := reportIn(filepath.Join(out, folder.Name()))
		if !errors.Is(err, fs.ErrNotExist) {
			return found, err
		}
	}
	return "", usage("no run with a report in %s: run a scenario first, or give the folder of the runs with --out", out)
}

// reportIn returns the path of the report in a folder. It looks for index.html, then for report.html, then for a report.html in a
// subfolder.
func reportIn(folder string) (string, error) {
	var err error
	for _, name := range []string{indexFile, reportFile} {
		path := filepath.Join(folder, name)
		if _, err = os.Stat(path); err == nil {
			return path, nil
		}
	}
	inside, globErr := filepath.Glob(filepath.Join(folder, "*", reportFile))
	if len(inside) == 0 {
		return "", cmp.Or(globErr, err)
	}
	return inside[len(inside)-1], nil // if there were several tries, the last one has the verdict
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
