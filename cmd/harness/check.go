package main

import (
	"cmp"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"whitewater/internal/judge"
	"whitewater/internal/launch"
	"whitewater/internal/report/page"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
)

func newCheckCommand() *cobra.Command {
	histories := newHistoryFlags()
	cmd := &cobra.Command{
		Use:   "check RUN… | --model MODEL FILE…",
		Short: "Judge stored runs again, or histories that other programs wrote",
		Long: "Judge stored runs again, and rewrite their result.json and report.html. RUN is the folder of one scenario's run, or a folder of\n" +
			"such folders. A run that was interrupted or killed is judged as far as it got.\n\n" +
			"With --model, judge histories in Jepsen's format, as EDN or JSON; - is standard input. The reports go into a new folder below --out.\n\n" +
			"Exit codes: 0 pass, 1 fail, 2 unknown, 3 usage, 4 an error of the harness itself.",
		Args: cobra.MinimumNArgs(1),
		RunE: command(func(cmd *cobra.Command, args []string) error {
			if given := histories.given(); histories.set.Changed("model") {
				if cmd.Flags().Changed("promises") {
					return usage("--promises is for stored runs, not for --model: remove it; --consistency-models says what transactions are judged by")
				}
				return histories.check(cmd, args)
			} else if len(given) > 0 {
				return usage("%s is for a history of another program: add --model", given[0])
			}
			return checkRuns(cmd, args)
		}).run,
	}
	addSearchFlags(cmd)
	cmd.Flags().AddFlagSet(histories.set)
	cmd.Flags().StringSlice("promises", nil, promisesHelp())
	return cmd
}

func checkRuns(cmd *cobra.Command, args []string) error {
	limits, err := searchLimits(cmd)
	if err != nil {
		return err
	}
	promises, err := cmd.Flags().GetStringSlice("promises")
	if err = cmp.Or(err, launch.CheckPromises(promises)); err != nil {
		return err
	}
	var dirs []string
	for _, arg := range args {
		found, err := runfolder.Find(arg)
		if err != nil {
			return usage("%w: name the folder of a run, such as runs/20260102-150405-7/steady, or give --model for a history file", err)
		}
		dirs = append(dirs, found...)
	}
	started, screen := time.Now(), terminal.NewTerminal(cmd.OutOrStdout(), launch.StyleOf(cmd.OutOrStdout()))
	var results []runfolder.Result
	for _, dir := range dirs {
		result, err := judge.RewriteWithin(cmd.Context(), dir, promises, limits)
		if cmd.Context().Err() != nil {
			return &exit{code: exitUnknown}
		} else if err != nil {
			return usage("%w", err)
		}
		if len(promises) > 0 && len(result.Promises) > 0 {
			result.Settings = " --promises " + strings.Join(result.Promises, ",")
		}
		launch.WriteReport(&result, screen)
		screen.Ended(result)
		results = append(results, result)
	}
	where := cmp.Or(results[0].Report, dirs[0])
	if len(results) > 1 {
		where = strings.Join(args, " ")
	}
	if len(results) > 1 && len(args) == 1 {
		where = launch.WriteIndex(page.Index{Seed: results[0].Seed, Started: results[0].Started}, args[0], results, screen)
	}
	screen.Summary(results, where, time.Since(started))
	return cmp.Or(screen.Err(), exitOf(results))
}
