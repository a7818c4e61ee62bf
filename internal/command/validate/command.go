package validate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/secret"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/launch"
	"whitewater/internal/plan"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/scenarios"
)

// ErrRefused is returned by Run, after the table, if a node rejects its command line.
var ErrRefused = errors.New("a node rejects its command line")

// IsScenario reports whether a file has keys that only scenarios have, and no command.
func IsScenario(text []byte) bool {
	var keys map[string]any
	_ = yaml.Load(text, &keys, yaml.WithUniqueKeys(false)) // both parsers report a wrong syntax in the same way
	has := func(key string) bool { _, ok := keys[key]; return ok }
	return !has("command") && (has("timeline") || has("expect") || has("load") || has("cluster"))
}

// Run tries the suite's system, and prints each row of the table as it comes. The verdict is pass if all that is described works.
func Run(ctx context.Context, s *launch.Launcher, out, warnings io.Writer) (check.Verdict, error) {
	catalogue, err := plan.Catalogue(scenarios.Files)
	if err != nil {
		return "", err
	}
	dir, err := s.CreateFolder()
	if err != nil {
		return "", err
	}
	takes := "less than a minute"
	if system.HasSuite(s.System) {
		takes = "one to three minutes"
	}
	fmt.Fprintf(out, "%s: the file has no mistakes; trying the system usually takes %s\n\n", s.System.Name, takes)
	hider := secret.New(s.System.Secrets) // the first rows come from a folder that still has the secrets
	rows := &printer{out: hider.Writer(out), notes: hider.Writer(warnings), sys: s.System, catalogue: catalogue}
	table, folder, refused, err := try(ctx, s, rows, filepath.Join(dir, "validate"), true)
	if err != nil {
		return "", err
	}
	if table, err = confirm(ctx, s, rows, table, filepath.Join(dir, "validate-try-2")); err != nil {
		return "", err
	}
	if err := rows.print(table); err != nil {
		return "", err
	}
	fmt.Fprintf(out, "\nthe logs of the nodes are in %s\n", folder.Dir)
	switch {
	case refused:
		return "", ErrRefused
	case table.Has(Fails) && ctx.Err() == nil:
		return check.Fail, nil
	case table.Has(Unknown) || ctx.Err() != nil:
		return check.Unknown, nil
	case s.KeepData:
		return check.Pass, nil
	}
	return check.Pass, folder.DeleteData()
}

// try runs the system and reads what works. "refused" is true if a node rejects its command line.
func try(ctx context.Context, s *launch.Launcher, rows *printer, dir string, disks bool) (t Table, folder *runfolder.Folder, refused bool, err error) {
	p, err := Plan(s.System, disks)
	if err != nil {
		return nil, nil, false, err
	}
	stop := rows.follow(ctx, dir, p)
	ran, rejected := s.Trials.Run(ctx, trial.Spec{
		Plan: p, Dir: dir, Seed: s.Seed, Again: fmt.Sprintf("%s --seed %d", s.Typed(), s.Seed), Progress: rows.noteProgress,
	})
	stop()
	result := ran.Result
	if need, ok := errors.AsType[*runfolder.NeedError](rejected); ok {
		t, folder, refused, err = try(ctx, s, rows, dir, false)
		return t.WithoutDisks(need), folder, refused, err
	}
	if launch.IsUnfit(rejected) {
		return nil, nil, false, shell.Usage("%w", rejected)
	}
	if _, refused = errors.AsType[*cluster.SettingsError](rejected); rejected != nil && !refused {
		return nil, nil, false, rejected
	}
	if disks && LacksDisks(result.Findings) {
		return try(ctx, s, rows, dir+"-without-disks", false)
	}
	if !refused {
		launch.WriteReport(&result, terminal.NewTerminal(rows.notes, terminal.Style{}))
	}
	if folder, err = runfolder.Open(dir); err != nil {
		return nil, nil, false, err
	}
	t, err = Read(folder, p, result.Findings, rejected)
	return t, folder, refused, err
}
