package onetest

import (
	"cmp"
	"crypto/rand"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// The variables from which runners take further options.
const (
	PytestOptions = "PYTEST_ADDOPTS"
	goOptions     = "GOFLAGS"
)

// mostBytes keeps a variable below the limit of Linux, which is 128 KiB.
const mostBytes = 100 << 10

// Selector chooses among the tests of a suite.
type Selector struct {
	Tests      []string // all that the user's command runs
	HasCommand bool     // the user has one for a single test
	// HasReporter means that the runner has loaded a reporter of the harness, which obeys WHITEWATER_TEST.
	HasReporter bool
}

var goName = regexp.MustCompile(`^(Test|Example|Fuzz)[\pL\d_]*$`)

func (s Selector) areAll(is func(test string) bool) bool {
	return len(s.Tests) > 0 && !slices.ContainsFunc(s.Tests, func(test string) bool { return !is(test) })
}

func isOfPytest(test string) bool { return strings.Contains(test, ".py::") }

// MayWork reports whether there is a way to try.
func (s Selector) MayWork() bool {
	return len(s.Tests) > 1 && (s.HasCommand || s.HasReporter || s.areAll(isOfPytest) || s.areAll(goName.MatchString))
}

// Env returns the variables that choose a test. "usual" gives those of the whole suite.
func (s Selector) Env(test string, usual func(name string) string) []string {
	env := []string{"WHITEWATER_TEST=" + test, "WHITEWATER_TEST_PATTERN=" + patternOf(test)}
	switch {
	case s.HasCommand:
		return env
	case isOfPytest(test):
		return append(env, withOptions(PytestOptions, s.forPytest(test), usual))
	case goName.MatchString(test):
		return append(env, withOptions(goOptions, s.forGo(test), usual))
	}
	return env
}

// UncachedEnv returns the variable that makes "go test" run its tests, and not repeat their last output. Its cache depends on GODEBUG, where
// Go ignores an unknown setting. -count=1 in GOFLAGS would break a Makefile that passes that variable to "go build".
func UncachedEnv(usual func(name string) string) []string {
	return []string{"GODEBUG=" + strings.TrimPrefix(usual("GODEBUG")+",whitewater="+rand.Text(), ",")}
}

// NamingEnv returns the variables that make "go test" name its tests.
func NamingEnv(usual func(name string) string) []string {
	return []string{withOptions(goOptions, []string{"-v"}, usual)}
}

// HostEnv returns the variables of this process. It adds the options that "go env -w" has stored, because a variable replaces those.
func HostEnv() []string {
	settings, _ := os.UserConfigDir()                                                       // without one, nothing is stored
	stored, _ := os.ReadFile(cmp.Or(os.Getenv("GOENV"), filepath.Join(settings, "go/env"))) // likewise
	return append(os.Environ(), storedOptions(stored, os.Getenv)...)
}

// StoredEnv returns those options for a container. "read" returns one of its files, or nil.
func StoredEnv(usual func(name string) string, read func(path string) []byte) []string {
	settings := cmp.Or(usual("XDG_CONFIG_HOME"), filepath.Join("/", usual("HOME"), ".config"))
	return storedOptions(read(cmp.Or(usual("GOENV"), filepath.Join(settings, "go/env"))), usual)
}

func storedOptions(stored []byte, usual func(string) string) (env []string) {
	for line := range strings.Lines(string(stored)) {
		if strings.HasPrefix(line, goOptions+"=") && usual(goOptions) == "" {
			env = append(env, strings.TrimSpace(line))
		}
	}
	return env
}

// withOptions puts the user's own options last, where they win.
func withOptions(name string, options []string, usual func(string) string) string {
	return name + "=" + strings.TrimSpace(strings.Join(options, " ")+" "+usual(name))
}

// patternOf returns a regular expression for a test. Some runners match it against the name with its groups in front. Vitest writes " > "
// between these only in its report, and Node.js escapes a quote twice there. Playwright writes " › ", and matches the tags after each title.
func patternOf(test string) string {
	const tags = `( @\S+)*`
	lenient := strings.NewReplacer(" > ", " (> )?", " › ", tags+" (› )?", "&quot;", `("|&quot;)`)
	return "(^| )" + lenient.Replace(regexp.QuoteMeta(test)) + tags + "$"
}

// PytestOption writes one for [PytestOptions]. pytest splits that variable like a shell, but expands nothing.
func PytestOption(name, value string) string {
	return "--" + name + "='" + strings.ReplaceAll(value, "'", `'"'"'`) + "'"
}

// forPytest leaves the other tests out, because a -k would replace that of the user. The option takes the beginning of a name, so a few
// short ones cover all. A test whose name begins that of the chosen one runs, too.
func (s Selector) forPytest(test string) (options []string) {
	chosen := []rune(test)
	for _, name := range s.Tests {
		other := []rune(name)
		shared := 0
		for shared < min(len(chosen), len(other)) && chosen[shared] == other[shared] {
			shared++
		}
		if shared < len(other) {
			options = append(options, PytestOption("deselect", string(other[:shared+1])))
		}
	}
	slices.Sort(options)
	return slices.Compact(options)
}

// forGo says it in two ways, because a -run or a -skip of the user replaces one.
func (s Selector) forGo(test string) []string {
	options := []string{"-run=^" + test + "$"}
	others := strings.Join(slices.DeleteFunc(slices.Clone(s.Tests), func(other string) bool { return other == test }), "|")
	if len(others) < mostBytes {
		options = append(options, "-skip=^("+others+")$")
	}
	return options
}

// IsSelection reports whether some tests that have run stand for a chosen one. A few others may have a similar name, but each must be
// one that the user's own filter lets through.
func (s Selector) IsSelection(test string, ran []string) bool {
	isForeign := func(other string) bool { return !slices.Contains(s.Tests, other) }
	return slices.Contains(ran, test) && len(ran) < len(s.Tests) && !slices.ContainsFunc(ran, isForeign)
}
