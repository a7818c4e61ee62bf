package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/launch"
	"whitewater/internal/report/export"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/pkg/completion"
)

// exportFormats has a function for each --format. The function writes files into the run's folder and returns their paths.
var exportFormats = map[string]func(dir string) ([]string, error){"trace": exportTrace, "jepsen": exportHistories}

func newExportCommand() *cobra.Command {
	var format string
	cmd := &cobra.Command{
		Use:   "export RUN --format=trace|jepsen",
		Short: "Write a run for Perfetto, or for the checkers of Jepsen",
		Long: "Write a run for other tools, into its folder, and print the paths. RUN is the folder of a scenario's run.\n\n" +
			"trace   trace.json, for https://ui.perfetto.dev\n" +
			"jepsen  histories for Jepsen's checkers and elle-cli, in jepsen/MODEL.edn",
		Args: cobra.ExactArgs(1),
		RunE: command(func(cmd *cobra.Command, args []string) error {
			write := exportFormats[format]
			if write == nil {
				return usage("--format %q: choose trace or jepsen", format)
			}
			dir, err := scenarioFolder(args[0])
			if err != nil {
				return err
			}
			paths, err := write(dir)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), strings.Join(paths, "\n"))
			return err
		}).run,
	}
	cmd.Flags().StringVar(&format, "format", "", "trace or jepsen")
	completion.Choices(cmd.Flags(), "format", "trace", "jepsen")
	return cmd
}

// scenarioFolder returns dir if it holds a scenario's run, or else the only subfolder of dir that holds one.
func scenarioFolder(dir string) (string, error) {
	inside, err := runfolder.Find(dir)
	switch {
	case errors.Is(err, fs.ErrPermission):
		return "", err
	case err != nil:
		return "", usage("%s: no run there: name the folder of a scenario's run, such as runs/20260102-150405-7/steady", dir)
	case len(inside) > 1:
		return "", usage("%s: a run of %s: name one of them, such as %s", dir, plural.Count(len(inside), "scenario"), inside[0])
	}
	return inside[0], nil
}

func exportTrace(dir string) ([]string, error) {
	run, err := view.Read(dir)
	if errors.Is(err, view.ErrNoRun) {
		return nil, usage("%w: judge it first with %s check %s", err, shell.Program(), shell.Quote(dir))
	} else if err != nil {
		return nil, err
	}
	path := filepath.Join(dir, "trace.json")
	return []string{path}, launch.WriteFile(path, func(w io.Writer) error { return export.WriteTrace(w, run) })
}

func exportHistories(dir string) ([]string, error) {
	histories, err := export.ReadHistories(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, usage("%s has no history: its clients did nothing", dir)
	} else if err != nil {
		return nil, err
	}
	var paths []string
	for _, h := range histories {
		path := filepath.Join(dir, "jepsen", h.Model+".edn")
		if h.Key != "" {
			path = filepath.Join(dir, "jepsen", h.Model, h.Key+".edn")
		}
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return nil, err
		}
		if err := launch.WriteFile(path, h.Write); err != nil {
			return nil, err
		}
		if h.Key != "" {
			path = filepath.Dir(path) // list only the folder, because it can have hundreds of files
		}
		paths = append(paths, path)
	}
	if len(paths) == 0 {
		return nil, usage("%s: Jepsen has no model for the operations of this run", dir)
	}
	return slices.Compact(paths), nil
}
