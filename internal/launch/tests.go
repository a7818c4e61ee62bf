package launch

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/runner"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/internal/system/compose"
)

// testsFolder returns the absolute path of the folder that --tests names; "" without the flag.
func (v Variant) testsFolder() (string, error) {
	if v.Tests == "" {
		return "", nil
	}
	return filepath.Abs(v.Tests)
}

// addSecretsOfTests hides what only the tests read.
func (s *Launcher) addSecretsOfTests() error {
	if s.Standing || !s.System.Has(system.TestCommands) {
		return nil
	}
	return compose.AddSecretsOfTests(s.System, s.EnvFiles)
}

// readTests finds the templates of the system's tests, before any node starts.
func (s *Launcher) readTests(out io.Writer) error {
	if s.Standing {
		return nil
	}
	if err := findTestsInImages(s.System, out); err != nil {
		return shell.Usage("tests: %w", err)
	}
	if s.System.Has(system.NoLoad) {
		fmt.Fprintf(out, "%s has no tests, so runs check only crashes and health: add a load with --suite 'COMMAND' for your existing tests, "+
			"with --tests FOLDER, or with a client under x-whitewater\n", s.System.Name)
		for _, name := range s.System.LikelySuites {
			fmt.Fprintf(out, "the service %s seems to run tests: to run them before, during and after the faults, add --suite-service %[1]s\n", shell.Quote(name))
		}
	}
	if !s.System.Has(system.TestCommands) {
		return nil
	}
	folder, err := runner.ReadTests(s.System)
	if err != nil {
		return shell.Usage("tests: %w", err)
	}
	if s.Templates = folder.Names(); len(folder.Ignored) > 0 {
		fmt.Fprintf(out, "not run: %s; the name of a test command begins with one of %s, and that of any other executable with helper_\n",
			strings.Join(folder.Ignored, ", "), testcmd.Prefixes())
	}
	return nil
}

// lacksTemplate describes a template that a scenario names and the tests do not have; nil if there is none.
func (s *Launcher) lacksTemplate(name string) []string {
	if name == "" || len(s.Templates) == 0 || slices.Contains(s.Templates, name) {
		return nil
	}
	return []string{fmt.Sprintf("the template %s (its tests have %s)", name, strings.Join(s.Templates, ", "))}
}

// IsUnfit reports whether an error says that the command of --suite fails without faults. Its text has the remedy.
func IsUnfit(err error) bool { return testcmd.IsUnfitSuite(err) }
