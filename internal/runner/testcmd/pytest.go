package testcmd

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/runner/onetest"
)

// pytestReport is the name of the report that the harness asks for, in [Options.Dir].
const pytestReport = suite.PytestReport

// noReports takes away the plugin that writes reports. pytest then refuses the option for one.
const noReports = "no:junitxml"

var (
	ownReport     = regexp.MustCompile(`--junit-?xml`)
	section       = regexp.MustCompile(`^\[([^\]]+)\]`)
	pytestSection = regexp.MustCompile(`^(tool[.:])?pytest(\.ini_options)?$`)
	comment       = regexp.MustCompile(`^\s*[#;].*|\s#.*`)
)

// pytestEnv returns the variable that makes pytest write a report; none if that would override a choice of the user. An option on a
// command line wins by itself. "options" is the user's value of the variable. The suite's line for the shell runs in "dir". With -rfER,
// the summary also names reruns.
func pytestEnv(options, line, dir, report string) []string {
	fileChooses := func(file string) bool { return choosesReport(string(smallFile(file))) }
	if choosesReport("addopts "+options) || choosesReport(line) || slices.ContainsFunc(pytestSettings(line, dir), fileChooses) {
		return nil
	}
	return []string{onetest.PytestOptions + "=" + strings.TrimSpace(onetest.PytestOption("junitxml", report)+" -rfER "+options)}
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

// choosesReport takes a script or a file of settings. Other programs have sections in the same files.
func choosesReport(text string) bool {
	isOfPytest := false
	for line := range strings.Lines(text) {
		line = comment.ReplaceAllString(line, "")
		if found := section.FindStringSubmatch(line); found != nil {
			isOfPytest = pytestSection.MatchString(strings.TrimSpace(found[1]))
		}
		isSetting := isOfPytest || strings.Contains(line, "addopts")
		if strings.Contains(line, noReports) || (isSetting && ownReport.MatchString(line)) {
			return true
		}
	}
	return false
}

// smallFile returns nil for a file that is large, special or missing.
func smallFile(path string) []byte {
	const mostBytes = 1 << 20
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > mostBytes {
		return nil
	}
	return output{path: path}.end(mostBytes)
}
