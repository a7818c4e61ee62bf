package testcmd

import (
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// The limits of what is read after a try of the suite.
const (
	mostOutput      = 4 << 20 // of each log
	mostReportBytes = 16 << 20
	mostWorkFiles   = 20_000
)

// reportFiles has the time of the last change of each XML file in a folder.
type reportFiles map[string]time.Time

func reportsIn(dir string) reportFiles {
	files := reportFiles{}
	seen := 0
	_ = filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error { // what cannot be read is no report
		seen++
		if seen > mostWorkFiles {
			return fs.SkipAll
		}
		if err != nil || !entry.Type().IsRegular() || filepath.Ext(path) != ".xml" {
			return nil
		}
		if info, err := entry.Info(); err == nil {
			files[path] = info.ModTime()
		}
		return nil
	})
	return files
}

// readSince returns the content of the files that have changed, by their names. It leaves out those that exceed the limit.
func (files reportFiles) readSince(before reportFiles) (reports [][]byte) {
	left := int64(mostReportBytes)
	for _, path := range slices.Sorted(maps.Keys(files)) {
		if files[path].Equal(before[path]) {
			continue
		}
		report := readReport(path, left)
		left -= int64(len(report))
		reports = append(reports, report)
	}
	return reports
}

// readReport returns nothing for a file that is too large, or that a service has just replaced with a link or a pipe.
func readReport(path string, most int64) []byte {
	file, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() || info.Size() > most {
		return nil
	}
	report, _ := io.ReadAll(io.LimitReader(file, most)) // a part is no report
	return report
}

// end returns the last bytes; none if the file cannot be read.
func (o output) end(most int64) []byte {
	file, err := os.Open(o.path)
	if err != nil {
		return nil
	}
	defer file.Close()
	from := max(o.from, endOf(o.path).from-most)
	text, _ := io.ReadAll(io.NewSectionReader(file, from, most))
	return text
}

// suiteResults follows what one try of the suite writes.
type suiteResults struct {
	reader         *suite.Reader
	stdout, stderr output
	work           string
	written        []string // further folders that may get reports
	before         reportFiles
}

func (r suiteResults) reports() reportFiles {
	files := reportsIn(r.work)
	for _, dir := range r.written {
		maps.Copy(files, reportsIn(dir))
	}
	return files
}

// addTo gives a try that has ended its failures.
func (r suiteResults) addTo(x *runfolder.Execution) {
	said := strings.Join([]string{string(r.stdout.end(mostOutput)), string(r.stderr.end(mostOutput))}, "\n")
	switch x.Outcome {
	case runfolder.Succeeded:
		x.Seen.Tests = r.reader.Passed(said, r.reports().readSince(r.before))
	case runfolder.Failed:
		x.Seen = r.reader.Failed(x.Seen, said, r.reports().readSince(r.before))
		x.Said = suite.Describe(x.Seen.Failures)
	}
	if !x.Seen.HasFailed() {
		x.Seen.Writes.Sent = nil
	}
	_ = os.Remove(filepath.Join(r.work, pytestReport)) // it may quote secrets, and they are not hidden in this folder
}
