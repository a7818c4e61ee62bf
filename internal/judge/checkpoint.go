package judge

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// AtCheckpoint judges a run that waits after the checks of a checkpoint, as if it had ended there.
func AtCheckpoint(ctx context.Context, folder *runfolder.Folder) (runfolder.Result, error) {
	j, err := open(folder)
	if err != nil {
		return runfolder.Result{}, err
	}
	j.course.Ending = runfolder.Completed
	j.course.End = j.course.At
	e, err := j.evidence()
	if err != nil {
		return runfolder.Result{}, err
	}
	result, err := j.judge(ctx, e, j.answers.checks(e))
	j.conclude(&result)
	return result, err
}

// FailedBesideAttempts is like [Failed], but leaves out the wrong results of attempts. The other faults of their round still need its checks.
func FailedBesideAttempts(ctx context.Context, folder *runfolder.Folder) bool {
	result, err := SoFar(ctx, folder)
	if err != nil || check.Worst(result.Findings) != check.Fail {
		return false
	}
	commands, err := folder.Commands()
	attempts := Attempts(commands)
	return err == nil && slices.ContainsFunc(result.Findings, func(f check.Finding) bool {
		return f.Verdict == check.Fail && !IsOfAttempt(attempts, f.Check, f.When)
	})
}
