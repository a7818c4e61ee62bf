package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/jepsen"
	"whitewater/internal/launch"
	"whitewater/internal/report/page"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
)

// standardInput is its name among the files.
const standardInput = "-"

// check judges each file. One that cannot be read does not keep the others from being judged.
func (f *historyFlags) check(cmd *cobra.Command, args []string) error {
	files := f.files(args)
	if err := f.complete(cmd, files); err != nil {
		return err
	}
	text, answers := cmd.OutOrStdout(), json.NewEncoder(io.Discard)
	if f.json {
		text, answers = cmd.ErrOrStderr(), json.NewEncoder(text)
	}
	started, screen := time.Now(), terminal.NewTerminal(text, launch.StyleOf(text))
	var results []runfolder.Result
	var folder string
	var broken error
	for i, file := range files {
		began := time.Now()
		f.CheckCommand = "harness check " + strings.Join(f.given(), " ") + " " + shell.Quote(file)
		judged, err := f.judge(cmd, file)
		if cmd.Context().Err() != nil {
			return &exit{code: exitUnknown}
		}
		result := runfolder.Result{Model: f.Model, Verdict: "unknown", Summary: fmt.Sprint("not judged: ", err)}
		if broken = errors.Join(broken, err); err == nil {
			result = judged.Result()
		}
		result.Scenario, result.Started, result.Seconds = file, began, time.Since(began).Seconds()
		result.Again = f.CheckCommand
		if err == nil {
			if folder == "" {
				if folder, err = launch.CreateNew(f.out, launch.CheckName); err != nil {
					return usage("%w: choose another folder with --out", err)
				}
			}
			result.Folder = filepath.Join(folder, fmt.Sprintf("%d-%.60s", i+1, filepath.Base(file)))
			if err := writeJudged(judged, &result); err != nil {
				screen.Warn("no report: " + err.Error())
			}
			screen.Ended(result)
		}
		if err := answers.Encode(jepsen.NewAnswer(result, judged, err)); err != nil {
			return err
		}
		results = append(results, result)
	}
	if folder != "" {
		run := page.Index{NoSeed: true, Started: started, Took: time.Since(started)}
		if err := launch.Summarize(folder, launch.WriteIndex(run, folder, results, screen), results, run.Took, screen); err != nil {
			return err
		}
	}
	if broken != nil {
		return usage("%w", broken)
	}
	return cmp.Or(screen.Err(), exitOf(results))
}

func (f *historyFlags) judge(cmd *cobra.Command, path string) (*jepsen.Judged, error) {
	ctx := cmd.Context()
	if path == standardInput {
		in, out := io.Pipe() // so that a signal ends the wait for input
		defer in.Close()
		defer context.AfterFunc(ctx, func() { out.CloseWithError(ctx.Err()) })()
		go func() {
			_, err := io.Copy(out, cmd.InOrStdin())
			out.CloseWithError(err)
		}()
		judged, err := jepsen.Judge(ctx, in, f.Options)
		if err != nil {
			return nil, fmt.Errorf("standard input: %w", err)
		}
		return judged, nil
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a folder: name a file such as history.edn, or leave out --model for a run of the harness", path)
	}
	judged, err := jepsen.Judge(ctx, file, f.Options)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return judged, nil
}

// writeJudged writes the verdict and the report of a history, and notes the report in the result.
func writeJudged(judged *jepsen.Judged, result *runfolder.Result) error {
	if err := os.Mkdir(result.Folder, 0o755); err != nil {
		return err
	}
	run, path := judged.View(*result), filepath.Join(result.Folder, runfolder.ReportFile)
	if err := launch.WriteFile(path, func(w io.Writer) error { return page.Write(w, run) }); err != nil {
		return err
	}
	result.Report, result.Story = path, run.Story
	return launch.WriteFile(filepath.Join(result.Folder, runfolder.ResultFile), func(w io.Writer) error { return json.NewEncoder(w).Encode(runfolder.AsWritten(*result)) })
}
