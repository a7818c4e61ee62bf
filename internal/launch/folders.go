package launch

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/runfolder"
)

// DefaultOut is the usual folder for results.
const DefaultOut = "runs"

// The name of a folder of results begins with the time of its start. Only huntPrefix comes before that.
const (
	timeLayout = "20060102-150405"
	huntPrefix = "hunt-"
)

func folderName(label any) string { return fmt.Sprint(time.Now().Format(timeLayout), "-", label) }

// HuntFolder returns the path for a hunt that begins now. Its shards may begin in the same second.
func HuntFolder(out string, seed uint64, shard, shards int) string {
	name := huntPrefix + folderName(seed)
	if shards > 1 {
		name += fmt.Sprint("-shard-", shard)
	}
	return filepath.Join(out, name)
}

// MergedFolder returns the path for the merged shards of a hunt.
func MergedFolder(seed uint64) string { return filepath.Join(DefaultOut, folderName(seed)+"-merged") }

// CreateFolder creates the folder of a whole run.
func (s *Launcher) CreateFolder() (string, error) {
	folder, err := CreateNew(cmp.Or(s.Out, DefaultOut), func(n int) string { return numbered(folderName(s.Seed), "-", n) })
	if err != nil {
		return "", shell.Usage("--out %s: %w: choose a folder that you can create or write to", s.Out, err)
	}
	return folder, nil
}

// CheckName is the name for judged histories of other programs; see [CreateNew].
func CheckName(n int) string { return folderName(fmt.Sprint("check-", n)) }

// ObservationName is the name for what "harness observe" has seen; see [CreateNew].
func ObservationName(n int) string { return numbered(folderName("observe"), "-", n) }

// StoreName is the name for a run in Maelstrom's store, which follows Jepsen's; see [CreateNew].
func StoreName(n int) string {
	return time.Now().Format("20060102T150405.000-0700") + strings.Repeat("x", n-1)
}

// GoTestName is the name for the runs of a Go test; see [CreateNew].
func GoTestName(int) string { return fmt.Sprint("whitewater-", Seed(0)) }

// CreateNew creates a folder in "out". It has the first of name(1), name(2), … that is free, because runs can begin at the same time.
func CreateNew(out string, name func(n int) string) (string, error) {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return "", err
	}
	for n := 1; ; n++ {
		folder := filepath.Join(out, name(n))
		err := os.Mkdir(folder, 0o755)
		if err == nil {
			return folder, runfolder.HideFromGit(folder)
		}
		if !errors.Is(err, fs.ErrExist) {
			return folder, err
		}
	}
}

func folderOfTry(folder string, s Scenario, try int) string {
	return filepath.Join(folder, numbered(cmp.Or(s.folder, s.Name), "-try-", try))
}

// numbered adds a number to a name, unless it is the first.
func numbered(name, separator string, n int) string {
	if n == 1 {
		return name
	}
	return fmt.Sprint(name, separator, n)
}

// FindReport returns the path of a run's report. If run is "", that is the run or hunt in "out" that began last.
func FindReport(out, run string) (string, error) {
	if run != "" {
		found, err := reportIn(run)
		if errors.Is(err, fs.ErrNotExist) {
			return "", shell.Usage("%s: no report there: name the folder of a run, such as one of those in %s", run, out)
		}
		return found, err
	}
	folders, err := os.ReadDir(out)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	folders = slices.DeleteFunc(folders, func(e fs.DirEntry) bool { return e.Type().IsRegular() })
	slices.SortStableFunc(folders, func(a, b fs.DirEntry) int { return cmp.Or(began(a).Compare(began(b)), changed(a).Compare(changed(b))) })
	for _, folder := range slices.Backward(folders) {
		found, err := reportIn(filepath.Join(out, folder.Name()))
		if !errors.Is(err, fs.ErrNotExist) {
			return found, err
		}
	}
	return "", shell.Usage("no run with a report in %s: run a scenario first, or give the folder of the runs with --out", out)
}

// began returns the time in a folder's name. For a name that the user has chosen, it returns when the folder was last changed.
func began(folder fs.DirEntry) time.Time {
	name := strings.TrimPrefix(folder.Name(), huntPrefix)
	if at, err := time.ParseInLocation(timeLayout, name[:min(len(name), len(timeLayout))], time.Local); err == nil {
		return at
	}
	return changed(folder)
}

func changed(folder fs.DirEntry) time.Time {
	info, err := folder.Info()
	if err != nil {
		return time.Time{} // it has been removed
	}
	return info.ModTime()
}

// reportIn returns the path of the report in a folder. It looks for index.html, then for report.html, then for a report.html in a
// subfolder.
func reportIn(folder string) (string, error) {
	var err error
	for _, name := range []string{indexFile, runfolder.ReportFile} {
		path := filepath.Join(folder, name)
		if _, err = os.Stat(path); err == nil {
			return path, nil
		}
	}
	inside, globErr := filepath.Glob(filepath.Join(folder, "*", runfolder.ReportFile))
	if len(inside) == 0 {
		return "", cmp.Or(globErr, err)
	}
	return inside[len(inside)-1], nil // if there were several tries, the last one has the verdict
}
