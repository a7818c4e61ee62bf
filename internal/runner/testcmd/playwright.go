package testcmd

import (
	_ "embed"
	"io/fs"
	"os"
	"path/filepath"

	"whitewater/internal/evidence/suite"
)

//go:embed playwright_reporter.cjs
var playwrightReporter string

// reporterFile is the name of that reporter in [Options.Dir].
const reporterFile = "playwright-reporter.cjs"

// playwrightEnv returns the variables that add the harness's reporter, and keep Playwright's files out of the working directory, which
// parallel copies share. "temp" gets them; "": the suite has a working directory of its own. The user's own values stay.
func playwrightEnv(usual func(name string) string, reporter, work, temp string) []string {
	env := []string{"PLAYWRIGHT_HTML_OPEN=never", "WHITEWATER_PLAYWRIGHT_REPORT=" + filepath.Join(work, suite.PlaywrightReport)}
	suggest := func(name, value string) {
		if usual(name) == "" {
			env = append(env, name+"="+value)
		}
	}
	suggest("PW_TEST_REPORTER", reporter)
	suggest("PLAYWRIGHT_JUNIT_INCLUDE_RETRIES", "1") // a retry would hide a failure from the user's own report
	if temp != "" {
		suggest("WHITEWATER_PLAYWRIGHT_OUTPUT", filepath.Join(temp, "test-results"))
		suggest("PLAYWRIGHT_HTML_OUTPUT_DIR", filepath.Join(temp, "playwright-report"))
	}
	return env
}

// removePlaywrightReports is for after they are read. They may quote secrets, and those are not hidden in the working folder.
func removePlaywrightReports(work string) {
	names, _ := fs.Glob(os.DirFS(work), suite.PlaywrightReport+"*.xml") // the pattern is well-formed
	for _, name := range names {
		_ = os.Remove(filepath.Join(work, name)) // no later try reads an old one
	}
}
