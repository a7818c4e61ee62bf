package hunt

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/launch"
	"whitewater/internal/runfolder"
)

// Merge merges the hunts in and below some folders into one; if "into" is "", into a new one.
func Merge(dirs []string, into string, out, warnings io.Writer) (check.Verdict, error) {
	inputs, err := findHunts(warnings, dirs)
	if err != nil {
		return "", err
	}
	if into != "" { // it may have files of the user, so git must go on seeing it
		return mergeAndAdvise(out, into, inputs)
	}
	dir := launch.MergedFolder(inputs[0].Manifest.Seed)
	verdict, err := mergeAndAdvise(out, dir, inputs)
	if err != nil {
		return verdict, err
	}
	return verdict, runfolder.HideFromGit(dir)
}

// mergeAndAdvise also prints the command that continues a merged checklist, if that has faults left.
func mergeAndAdvise(out io.Writer, dir string, inputs []*campaignfolder.Folder) (check.Verdict, error) {
	again := continuation(inputs, dir)
	verdict, err := mergeHunts(out, dir, inputs, again)
	if verdict == check.Unknown && again != "" && hasUntried(dir) {
		fmt.Fprintf(out, "to continue: %s\n", shell.Visible(again))
	}
	return verdict, err
}

// hasUntried reports whether dir has a checklist with faults that are not yet tried. A merge also counts those that no shard has listed.
// The merge itself reports a folder that cannot be read.
func hasUntried(dir string) bool {
	folder, err := campaignfolder.Open(dir)
	if err != nil || !folder.Manifest.IsChecklist {
		return false
	}
	s, err := folder.Summary()
	return err == nil && s.Checklist != nil && s.Checklist.Unfinished() > 0
}

// slurmFlags matches what [Command.runArray] puts before --dir.
var slurmFlags = regexp.MustCompile(` --on=slurm --jobs=\d+$`)

// continuation turns the command of a checklist's shard or job into the one that continues the merge in dir. It returns "" for a hunt.
func continuation(inputs []*campaignfolder.Folder, dir string) string {
	m := inputs[0].Manifest
	end := max(strings.LastIndex(m.Again, " --dir="), strings.LastIndex(m.Again, " '--dir=")) // see Command.again
	if !m.IsChecklist || end < 0 {
		return ""
	}
	whole := strings.Replace(m.Again[:end], fmt.Sprintf(" --shard=%d/%d", m.Shard, m.Shards), "", 1)
	return slurmFlags.ReplaceAllString(whole, "") + " " + shell.Quote("--dir="+dir)
}

// findHunts opens the hunts in and below some folders. A folder without one is only a warning while there are others, because a shard
// can end before it has written anything.
func findHunts(warnings io.Writer, dirs []string) (hunts []*campaignfolder.Folder, err error) {
	var empty []error
	for _, dir := range dirs {
		found, err := campaignfolder.Find(dir)
		if errors.Is(err, campaignfolder.ErrNoHunt) {
			empty = append(empty, err)
		} else if err != nil {
			return nil, shell.Usage("%w", err)
		}
		hunts = append(hunts, found...)
	}
	if len(hunts) == 0 {
		return nil, shell.Usage("%w: name the folders that the shards got as --dir, or their parent", empty[0])
	}
	for _, err := range empty {
		fmt.Fprintf(warnings, "warning: %v\n", err)
	}
	return hunts, nil
}

// mergeHunts merges folders into dir, and concludes the hunt.
func mergeHunts(out io.Writer, dir string, inputs []*campaignfolder.Folder, again string) (check.Verdict, error) {
	merged, err := campaignfolder.Merge(dir, inputs, again)
	if errors.Is(err, campaignfolder.ErrMerge) {
		return "", shell.Usage("%w", err)
	}
	if err != nil {
		return "", err
	}
	return concludeHunt(out, merged)
}
