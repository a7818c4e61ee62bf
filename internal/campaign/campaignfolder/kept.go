package campaignfolder

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/runfolder"
)

// This file keeps the runs of a checklist that explain its marks.

const (
	unjudgedDir = "unjudged"
	keptRunsDir = "runs"
)

// KeptRunPath returns the folder of the kept run with a number, relative to the hunt's folder.
func KeptRunPath(number int) string { return filepath.Join(keptRunsDir, strconv.Itoa(number)) }

// KeepRun copies a run without its nodes' data to [KeptRunPath].
func (f *Folder) KeepRun(number int, dir string) error { return f.keepCopy(KeptRunPath(number), dir) }

// KeepFor copies a run without its nodes' data, as the evidence for a result of a fault. It returns the copy's folder, relative to the
// hunt's. Each standing of a fault has its own folder, and so has a doubt.
func (f *Folder) KeepFor(fault string, r listed.Result, dir string) (string, error) {
	home, label := warningsDir, string(r.Standing)
	if r.Standing == listed.Unjudged {
		home = unjudgedDir
	}
	if r.InDoubt {
		label = "in doubt"
	}
	path := filepath.Join(home, filepath.Base(FailurePath(fault+" "+label)))
	return path, f.keepCopy(path, dir)
}

// keepCopy leaves the run as it is, because a finding keeps it with its data.
func (f *Folder) keepCopy(path, dir string) error {
	run, err := runfolder.Open(dir)
	if err != nil {
		return err
	}
	isData, err := run.DataFilter()
	if err != nil {
		return err
	}
	return replaceTreeWithout(f.path(path), run.Dir, isData)
}

// ListedRuns returns the numbers of the runs that the journal names or that are kept, in no order. A checklist does not record the runs
// that it discards, so [Folder.Runs] may lack them.
func (f *Folder) ListedRuns() (numbers []int, err error) {
	decisions, decisionsErr := f.Decisions()
	for _, d := range decisions {
		if d.Run > 0 {
			numbers = append(numbers, d.Run)
		}
	}
	names, keptErr := f.keptIn(keptRunsDir)
	for _, name := range names {
		if number, err := strconv.Atoi(name); err == nil {
			numbers = append(numbers, number)
		}
	}
	return numbers, errors.Join(decisionsErr, keptErr)
}

// CountAllRuns counts the runs behind the verdict together with those of [Folder.ListedRuns].
func (f *Folder) CountAllRuns() (int, error) {
	numbers, listedErr := f.ListedRuns()
	runs, err := f.Runs()
	for _, r := range runs {
		if f.Manifest.counts(r) {
			numbers = append(numbers, r.Number)
		}
	}
	slices.Sort(numbers)
	return len(slices.Compact(numbers)), errors.Join(listedErr, err)
}

// keptIn returns the names of the complete runs in a folder, which need not exist.
func (f *Folder) keptIn(home string) (names []string, err error) {
	entries, err := os.ReadDir(f.path(home))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if e.IsDir() && !strings.HasSuffix(e.Name(), unfinished) {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// copyKept takes the kept runs that this folder lacks from another.
func (f *Folder) copyKept(from *Folder) error {
	for _, home := range []string{warningsDir, unjudgedDir, keptRunsDir} {
		names, err := from.keptIn(home)
		if err != nil {
			return err
		}
		for _, name := range names {
			path := filepath.Join(home, name)
			if f.has(path) {
				continue
			}
			if err := replaceTree(f.path(path), from.path(path)); err != nil {
				return err
			}
		}
	}
	return nil
}
