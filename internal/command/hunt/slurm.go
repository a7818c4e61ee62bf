package hunt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/capacity"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/slurm"
	"whitewater/internal/check"
	"whitewater/internal/launch"
)

// ErrNotBegun is returned for a hunt on Slurm that was interrupted in the queue.
var ErrNotBegun = errors.New("interrupted before a task had begun")

// submit lets Slurm run the shards.
func (f *Command) submit(ctx context.Context, stop time.Time) (check.Verdict, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	if begun, _ := filepath.Glob(filepath.Join(f.Dir, "shard-*")); f.Dir != "" && f.Seed == 0 && len(begun) > 0 {
		if old, err := huntfolder.Open(begun[0]); err == nil {
			f.Seed = old.Manifest.Seed
		}
	}
	f.place(1, 1)
	words := append([]string{self}, f.words("on", "jobs", "out", "dir", "shard")...)
	const shrinks, margin = 3, 10 * time.Minute
	array := slurm.Array{Dir: f.Dir, Tasks: f.Jobs, Limit: f.For + shrinks*f.ShrinkFor + margin, Words: words}
	if f.Flags.Changed("parallel") {
		array.Memory = int64(f.Parallel) * capacity.MemoryPerRun
	}
	if !stop.IsZero() { // tasks wait in the queue, so they get a time; the rest is for the merge
		array.Words = append(append([]string{self}, f.words("on", "jobs", "out", "dir", "shard", "deadline")...), "--deadline="+stop.Format(time.RFC3339))
		array.Limit = min(array.Limit, time.Until(stop))
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, stop.Add(f.end.Sub(stop)/3))
		defer cancel()
	}
	return huntOnSlurm(ctx, f.Stdout, array, words)
}

// huntOnSlurm runs a hunt as a job array with one task for each shard, and merges the shards into its folder. words is the command
// that continues the hunt, without the flags for Slurm.
func huntOnSlurm(ctx context.Context, out io.Writer, array slurm.Array, words []string) (check.Verdict, error) {
	dir, jobs := array.Dir, array.Tasks
	if err := checkShards(dir, jobs); err != nil {
		return "", err
	}
	job, err := slurm.Submit(array)
	if err != nil {
		return "", shell.Usage("%w", err)
	}
	fmt.Fprintf(out, "submitted job %s to Slurm; its shards and logs are in %s\n", job.ID, dir)
	tasks, err := followJob(ctx, out, job)
	if err != nil {
		return "", fmt.Errorf("%w: end it with scancel %s, and get its results with %s %s", err, job.ID, shell.Program(), shell.Join("merge", "--out", dir, dir))
	}
	troubles := job.Troubles(tasks)
	for _, trouble := range troubles {
		fmt.Fprintf(out, "warning: %s\n", trouble)
	}
	shards, err := huntfolder.Find(dir)
	switch {
	case errors.Is(err, huntfolder.ErrNoHunt) && ctx.Err() != nil:
		return "", ErrNotBegun
	case errors.Is(err, huntfolder.ErrNoHunt):
		return "", shell.Usage("no task has written to %s: read the logs there; all machines need this folder, the harness and the system at the same paths", dir)
	case err != nil:
		return "", err
	}
	again := shell.Join(words...) + " " + shell.Join("--on=slurm", "--jobs="+strconv.Itoa(jobs), "--dir="+dir)
	verdict, err := mergeHunts(out, dir, shards, again)
	if ctx.Err() != nil || len(troubles) > 0 {
		fmt.Fprintf(out, "to continue: %s\n", again)
	}
	if ctx.Err() != nil {
		verdict = cutShort(verdict)
	}
	return verdict, err
}

// checkShards refuses a folder whose hunt the tasks could not continue, before they wait in the queue.
func checkShards(dir string, jobs int) error {
	earlier, err := huntfolder.Find(dir)
	if err != nil && !errors.Is(err, huntfolder.ErrNoHunt) {
		return shell.Usage("%w", err)
	}
	for _, f := range earlier {
		if f.Dir == dir && f.Manifest.Shard != 0 {
			return shell.Usage("the hunt in %s did not run on Slurm: continue it without --on slurm, or choose a new folder", dir)
		}
		if f.Manifest.Shards != jobs {
			return shell.Usage("the hunt in %s has %s: continue it with --jobs %d, or choose a new folder",
				dir, plural.Count(f.Manifest.Shards, "shard"), f.Manifest.Shards)
		}
	}
	return nil
}

// followJob shows a live line until all tasks have ended. Without a terminal, it prints a line when tasks or failures have changed.
func followJob(ctx context.Context, out io.Writer, job *slurm.Job) ([]slurm.Task, error) {
	style, progress, started := launch.StyleOf(out), slurm.NewProgress(job), time.Now()
	if style.Live {
		defer fmt.Fprint(out, "\r\x1b[K")
	}
	var shown string
	return job.Follow(ctx, func(tasks []slurm.Task) {
		state, runs := progress.Look(tasks)
		if ctx.Err() != nil {
			state = "cancelling; " + state
		}
		line := fmt.Sprintf("%v  runs: %d; %s", time.Since(started).Round(time.Second), runs, state)
		if style.Live {
			fmt.Fprintf(out, "\r\x1b[K%.*s", style.Width-1, line) // a line that wraps could not be erased
		} else if state != shown {
			fmt.Fprintln(out, line)
		}
		shown = state
	})
}
