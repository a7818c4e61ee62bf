package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
)

// lastVerdictCode is the highest exit code with which the harness gives a verdict.
const lastVerdictCode = 2

// hunt runs the harness for one cell, in a folder that it empties first.
func (o options) hunt(ctx context.Context, c cell) (r result, err error) {
	if r.Version, err = c.installed(ctx); err != nil {
		return r, err
	}
	dir := filepath.Join(o.out, c.row, fmt.Sprintf("%s-seed%d", c.name, c.seed))
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(filepath.Dir(dir), 0o755)); err != nil {
		return r, err
	}
	log, err := os.Create(dir + ".log")
	if err != nil {
		return r, err
	}
	defer log.Close()
	words := slices.Concat([]string{o.harness, "hunt"}, c.args, c.flags, []string{fmt.Sprint("--seed=", c.seed), "--for=" + c.limit.String()})
	if o.parallel > 0 {
		words = append(words, fmt.Sprint("--parallel=", o.parallel))
	}
	r.Command, r.Folder = shell.Join(words...), dir
	cmd := exec.CommandContext(ctx, words[0], append(words[1:], "--dir="+dir)...)
	cmd.Stdout, cmd.Stderr = log, log
	// In a group of its own, the harness gets Ctrl-C only after ctx has ended. So an interrupted hunt is never taken for a finished one.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	started := time.Now()
	err = cmd.Run()
	if code := cmd.ProcessState.ExitCode(); code < 0 || code > lastVerdictCode {
		return r, fmt.Errorf("%w: see %s", err, log.Name())
	}
	if err := r.collect(); err != nil {
		return r, fmt.Errorf("%w: see %s", err, log.Name())
	}
	if took := time.Since(started); len(r.Failures) == 0 && took < c.limit {
		return r, fmt.Errorf("the hunt ended after %s without a failure: see %s", took.Round(time.Second), log.Name())
	}
	return r, nil
}

// collect reads the folder of a hunt, and deletes what is bulky.
func (r *result) collect() error {
	folder, err := campaignfolder.Open(r.Folder)
	if err != nil {
		return err
	}
	runs, err := folder.Runs()
	if err != nil {
		return err
	}
	r.Runs = len(runs)
	for _, run := range runs {
		if run.Verdict == check.Unknown {
			r.Unknown++
		}
	}
	if r.Failures, err = folder.Failures(); err != nil {
		return err
	}
	r.Failures = slices.DeleteFunc(r.Failures, campaignfolder.Failure.IsDoubt)
	for _, f := range r.Failures {
		if err := prune(folder.FailureDir(f.Cause), f); err != nil {
			return err
		}
	}
	return os.RemoveAll(folder.WorkDir())
}

// prune leaves what a person needs to recognize a failure: its record, scenarios and reports, and the output of the nodes.
func prune(dir string, f campaignfolder.Failure) error {
	named := []string{f.Found.Scenario, f.Found.Report, f.Best().Scenario, f.Best().Report}
	return fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		output := strings.HasSuffix(name, "stdout.log") || strings.HasSuffix(name, "stderr.log")
		if err != nil || entry.IsDir() || filepath.Dir(name) == "." || slices.Contains(named, name) || output {
			return err
		}
		return os.Remove(filepath.Join(dir, name))
	})
}
