package testcmd

import (
	"cmp"
	"errors"
	"fmt"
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

// onlyInReport says how a suite has failed whose exit code hides that.
const onlyInReport = "despite exit status 0"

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

// readSince returns the files that have changed, by their names.
func (files reportFiles) readSince(before reportFiles) (reports []suite.Report) {
	left := int64(mostReportBytes)
	for _, path := range slices.Sorted(maps.Keys(files)) {
		if files[path].Equal(before[path]) {
			continue
		}
		text, err := readReport(path, left)
		if failed, hasPath := errors.AsType[*fs.PathError](err); hasPath { // that path differs from run to run
			err = failed.Err
		}
		left = max(0, left-int64(len(text)))
		reports = append(reports, suite.Report{Name: filepath.Base(path), Text: text, Err: err})
	}
	return reports
}

// readReport refuses a file that a service has just replaced with a link or a pipe. Of one that is too large, it returns the beginning.
func readReport(path string, most int64) ([]byte, error) {
	const beginning = 512
	file, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return nil, cmp.Or(err, errors.New("it is no regular file"))
	}
	if info.Size() > most {
		text, err := io.ReadAll(io.LimitReader(file, beginning))
		return text, cmp.Or(err, tooLarge())
	}
	return io.ReadAll(io.LimitReader(file, most))
}

func tooLarge() error { return fmt.Errorf("the reports of one run exceed %d MiB", mostReportBytes>>20) }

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
	logs           string // see [runfolder.Execution]
	work           string
	written        []string // further folders that may get reports
	before         reportFiles
	ofPytest       *reportPipe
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
	ofPytest := r.ofPytest.end()
	switch x.Outcome {
	case runfolder.Succeeded:
		x.Seen = r.reader.ExitedWell(x.Seen, said, append(r.reports().readSince(r.before), ofPytest...))
	case runfolder.Failed:
		x.Seen = r.reader.Failed(x.Seen, said, append(r.reports().readSince(r.before), ofPytest...))
	}
	if x.Seen.HasFailed() && x.Outcome == runfolder.Succeeded {
		x.Outcome = runfolder.Failed
		x.How = onlyInReport
		x.Logs = r.logs
		_, x.Last = lastWords(r.stdout.lines(), r.stderr.lines())
	}
	if x.Seen.HasFailed() {
		x.Said = suite.Describe(x.Seen.Failures)
	} else {
		x.Seen.Writes.Sent = nil
	}
	removePlaywrightReports(r.work)
}
