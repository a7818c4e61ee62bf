package hunt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/capacity"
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
		if old, err := campaignfolder.Open(begun[0]); err == nil {
			f.Seed = old.Manifest.Seed
		}
	}
	f.place(1, 1)
	words := append([]string{self}, f.words("on", "jobs", "out", "dir", "shard")...)
	array := slurm.Array{IsChecklist: f.isChecklist, Dir: f.Dir, Tasks: f.Jobs, Limit: f.taskLimit(), Words: words}
	if f.Flags.Changed("parallel") {
		array.Memory = int64(f.Parallel) * capacity.MemoryPerRun
	}
	if !stop.IsZero() { // tasks wait in the queue, so they get a time; the rest is for the merge
		array.Words = append(append([]string{self}, f.words("on", "jobs", "out", "dir", "shard", "deadline")...), "--deadline="+stop.Format(time.RFC3339))
		array.Limit = min(cmp.Or(array.Limit, time.Until(stop)), time.Until(stop))
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, stop.Add(f.end.Sub(stop)/3))
		defer cancel()
	}
	verdict, err := f.runArray(ctx, array, words)
	if f.isChecklist && errors.Is(err, ErrNotBegun) {
		fmt.Fprintln(f.Stdout, err)
		return check.Unknown, nil
	}
	return verdict, err
}

// taskLimit returns [slurm.Array.Limit]. A checklist's default of --for is no estimate, and many partitions would never start so long a job.
func (f *Command) taskLimit() time.Duration {
	if f.isChecklist && !f.Flags.Changed("for") {
		return 0
	}
	const shrinks, margin = 3, 10 * time.Minute
	return f.For + shrinks*f.ShrinkFor + margin
}

// runArray runs a job array with one task for each shard, and merges the shards into its folder. words is the command that continues
// them, without the flags for Slurm.
func (f *Command) runArray(ctx context.Context, array slurm.Array, words []string) (check.Verdict, error) {
	out, dir := f.Stdout, array.Dir
	if err := checkShards(array); err != nil {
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
	shards, err := campaignfolder.Find(dir)
	switch {
	case errors.Is(err, campaignfolder.ErrNoHunt) && ctx.Err() != nil:
		return "", ErrNotBegun
	case errors.Is(err, campaignfolder.ErrNoHunt):
		return "", shell.Usage("no task has written to %s: read the logs there; all machines need this folder, the harness and the system at the same paths", dir)
	case err != nil:
		return "", err
	}
	again := shell.Join(words...) + " " + shell.Join("--on=slurm", "--jobs="+strconv.Itoa(array.Tasks), "--dir="+dir)
	isInterrupted := ctx.Err() != nil || len(troubles) > 0
	needsTasks := isInterrupted || slices.ContainsFunc(shards, hasWorkLeft)
	if f.isChecklist && !needsTasks {
		again = continuation(shards, dir) // only the merge has the faults that no shard has listed
	}
	verdict, err := mergeHunts(out, dir, shards, again)
	hasEndedAsAsked := verdict == check.Pass || (verdict == check.Fail && f.First)
	isOpen := needsTasks || hasUntried(dir)
	if isInterrupted || (isOpen && !hasEndedAsAsked) {
		fmt.Fprintf(out, "to continue: %s\n", shell.Visible(again))
	}
	if ctx.Err() != nil {
		verdict = cutShort(verdict)
	}
	return verdict, err
}

// hasWorkLeft reports whether a folder is a checklist's shard that its task could continue. A task that gets Slurm's warning before its
// time limit ends with a verdict, like any other.
func hasWorkLeft(folder *campaignfolder.Folder) bool {
	m := folder.Manifest
	if !m.IsChecklist || m.Shard == 0 {
		return false
	}
	list, err := folder.Checklist()
	hasFaultsLeft := err == nil && list != nil && list.Unfinished() > 0
	return hasFaultsLeft || m.Searches[m.Shard].End == campaignfolder.Unfinished
}

// checkShards refuses a folder that the tasks could not continue, before they wait in the queue.
func checkShards(array slurm.Array) error {
	dir := array.Dir
	earlier, err := campaignfolder.Find(dir)
	if err != nil && !errors.Is(err, campaignfolder.ErrNoHunt) {
		return shell.Usage("%w", err)
	}
	for _, f := range earlier {
		if f.Manifest.IsChecklist != array.IsChecklist {
			return shell.Usage("the results in %s are not those of a %s: choose a new folder", dir, array.Name())
		}
		if f.Dir == dir && f.Manifest.Shard != 0 {
			return shell.Usage("the %s in %s has run without Slurm: continue it without --on slurm, or choose a new folder", array.Name(), dir)
		}
		if f.Manifest.Shards != array.Tasks {
			return shell.Usage("the %s in %s has %s: continue it with --jobs %d, or choose a new folder",
				array.Name(), dir, plural.Count(f.Manifest.Shards, "shard"), f.Manifest.Shards)
		}
	}
	return nil
}

// followJob shows a live line until all tasks have ended. Without a terminal, it prints a line when tasks or failures have changed.
func followJob(ctx context.Context, out io.Writer, job *slurm.Job) ([]slurm.Task, error) {
	style, progress, started := launch.StyleOf(out), slurm.NewProgress(job), time.Now()
	var erase string
	if style.Live {
		erase = "\r\x1b[K"
	}
	defer fmt.Fprint(out, erase)
	var shown, warned string
	return job.Follow(ctx, func(tasks []slurm.Task) {
		if obstacle := job.Obstacle(tasks); obstacle != "" && obstacle != warned {
			fmt.Fprintf(out, "%swarning: %s\n", erase, obstacle)
			warned = obstacle
		}
		done, state := progress.Look(tasks)
		if ctx.Err() != nil {
			state = "cancelling; " + state
		}
		line := fmt.Sprintf("%v  %s; %s", time.Since(started).Round(time.Second), done, state)
		if style.Live {
			fmt.Fprintf(out, "%s%.*s", erase, style.Width-1, line) // a line that wraps could not be erased
		} else if state != shown {
			fmt.Fprintln(out, line)
		}
		shown = state
	})
}
