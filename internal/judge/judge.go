package judge

import (
	"context"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Folder judges a run. It writes no verdict; only a picture of a history that is not linearizable goes into the folder. Checks that have
// not started when the context ends are unknown. Promises, if any, replace those of the system.
func Folder(ctx context.Context, folder *runfolder.Folder, promises ...string) (runfolder.Result, error) {
	return FolderWithin(ctx, folder, check.Limits{}, promises...)
}

// FolderWithin is like [Folder], with other limits for the search for a linearization.
func FolderWithin(ctx context.Context, folder *runfolder.Folder, limits check.Limits, promises ...string) (runfolder.Result, error) {
	defer limitGarbage()()
	j, err := open(folder)
	if err != nil {
		return runfolder.Result{}, err
	}
	if len(promises) > 0 {
		j.system.Promises = promises
	}
	e, err := j.evidence()
	if err != nil {
		return runfolder.Result{}, err
	}
	e.Limits, e.CheckCommand = limits, checkCommand(folder.Dir, promises)
	e.Visualization = folder.Path(runfolder.PictureFile)
	result, err := j.judge(ctx, e, j.answers.checks(e))
	if err != nil {
		return result, err
	}
	if result.Messages, err = j.reader.messagesBefore(result.Findings); err != nil {
		result.Messages = []string{"they cannot be read: " + err.Error()}
	}
	j.conclude(&result)
	j.bug.concludeOthers(&result)
	return result, nil
}

// checkCommand returns the command that judges a folder again.
func checkCommand(dir string, promises []string) string {
	words := []string{"harness", "check", dir}
	if len(promises) > 0 {
		words = append(words, "--promises", strings.Join(promises, ","))
	}
	return shell.Join(words...)
}

// Caught reports whether a run that is still going on has already shown the failure that its plan expects.
func Caught(ctx context.Context, folder *runfolder.Folder) bool {
	j, err := open(folder)
	if err != nil || j.plan.ExpectFail == nil {
		return false
	}
	e, err := j.evidence()
	if err != nil {
		return false // a file may be half written
	}
	if len(j.tests.commands.Chosen) > 0 { // the last checks of the user must still run, because they may find another bug
		return false
	}
	named := slices.DeleteFunc(j.answers.checks(e), func(c check.Check) bool { return !slices.Contains(j.plan.ExpectFail.Checks, c.Name) })
	result, err := j.judge(ctx, e, named)
	j.bug.concludePlantedBug(&result)
	return err == nil && result.Verdict == check.Pass
}

// Failed reports whether a run that is still going on has already broken a promise.
func Failed(ctx context.Context, folder *runfolder.Folder) bool {
	result, err := SoFar(ctx, folder)
	return err == nil && check.Worst(result.Findings) == check.Fail
}

// SoFar returns the findings and faults of a run that is still going on. An error may only mean that a file is half written.
func SoFar(ctx context.Context, folder *runfolder.Folder) (runfolder.Result, error) {
	j, err := open(folder)
	if err != nil {
		return runfolder.Result{}, err
	}
	e, err := j.evidence()
	if err != nil {
		return runfolder.Result{}, err
	}
	result, err := j.judge(ctx, e, j.answers.checks(e))
	result.Findings = slices.DeleteFunc(result.Findings, j.suite.maySetAside)
	return result, err
}
