package judge

import (
	"cmp"
	"context"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Rewrite judges the run in a folder, and replaces its result.json. The folder may be one that an earlier release wrote.
func Rewrite(ctx context.Context, dir string) (runfolder.Result, error) {
	return RewriteWithin(ctx, dir, nil, check.Limits{})
}

// RewriteWithin is like [Rewrite]. It judges by other promises than those of the run's system if any are given, and with other limits for the
// search for a linearization.
func RewriteWithin(ctx context.Context, dir string, promises []string, limits check.Limits) (runfolder.Result, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return runfolder.Result{}, err
	}
	result, err := FolderWithin(ctx, folder, limits, promises...)
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return runfolder.Result{}, err
	}
	if err := folder.AddControl(&result); err != nil {
		return runfolder.Result{}, err
	}
	return result, folder.WriteResult(result)
}
