package testcmd

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/runner/onetest"
)

// pytestReport is the name of the report that the harness asks for.
const pytestReport = "whitewater-pytest.xml"

// ownReport matches a user's choice of a report, and options that take away the plugin for it.
var ownReport = regexp.MustCompile(`--junit-?xml|no:junitxml`)

// pytestEnv returns the variable that makes pytest write its report into a folder; none if the user has a say about that report.
// "options" is the user's value of the variable. The suite's line for the shell runs in "dir". With -rfER, the summary also names reruns.
func pytestEnv(options, line, dir, work string) []string {
	if ownReport.MatchString(options+" "+line) || slices.ContainsFunc(pytestSettings(line, dir), choosesReport) {
		return nil
	}
	report := onetest.PytestOption("junitxml", filepath.Join(work, pytestReport))
	return []string{onetest.PytestOptions + "=" + strings.TrimSpace(report+" -rfER "+options)}
}

// pytestSettings returns the files that pytest may read for a line: those in and above each path that the line may name.
func pytestSettings(line, dir string) (files []string) {
	seen := map[string]bool{}
	for _, word := range append(strings.Fields(line), ".") {
		path := strings.Trim(word, `'";`)
		if !filepath.IsAbs(path) {
			path = filepath.Join(dir, path)
		}
		files = append(files, path) // a script, or the value of -c
		for ; !seen[path]; path = filepath.Dir(path) {
			seen[path] = true
			for _, name := range []string{"pytest.ini", ".pytest.ini", "pytest.toml", ".pytest.toml", "pyproject.toml", "tox.ini", "setup.cfg"} {
				files = append(files, filepath.Join(path, name))
			}
		}
	}
	return files
}

func choosesReport(file string) bool {
	const mostBytes = 1 << 20
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() <= mostBytes && ownReport.Match(output{path: file}.end(mostBytes))
}
