package runfolder

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/secret"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/system"
)

// SystemText returns a system as SystemFile has it: without its secrets.
func SystemText(s *system.System) ([]byte, error) {
	text, err := s.Marshal()
	if err != nil {
		return nil, err
	}
	hider := secret.New(s.Secrets)
	var kept []string
	if slices.ContainsFunc(slices.Concat(s.Output.Fail, s.Output.Ignore), func(p string) bool { return changesMeaning(p, hider.Hide(p)) }) {
		kept = []string{"output"}
	}
	return hider.HideInYAML(text, kept,
		"env", "command", "entrypoint", "args", "run", "test", "contents", "files", "files_once", "url", "headers", "password", "token", "output")
}

// changesMeaning reports whether the part that is hidden of a regular expression could match more than its own text.
func changesMeaning(pattern, hidden string) bool {
	for i := range len(pattern) {
		if pattern[i] != hidden[i] && (regexp.QuoteMeta(pattern[i:i+1]) != pattern[i:i+1] || strings.Contains(pattern[:i], "(?i")) {
			return true
		}
	}
	return false
}

// HideSecrets overwrites the secrets of a system in all that a verdict or a report is made from. The files of the nodes and the working
// folder of the test commands stay as they are.
func (f *Folder) HideSecrets(s *system.System) error {
	if len(s.Secrets) == 0 {
		return nil
	}
	stored, err := f.System()
	if err != nil {
		return err
	}
	fail, ignore, trueErr := s.Output.Patterns()
	storedFail, storedIgnore, storedErr := stored.Output.Patterns()
	if err := errors.Join(trueErr, storedErr); err != nil {
		return err
	}
	failsAlike, ignoredAlike := matchingAlike(fail, storedFail), matchingAlike(ignore, storedIgnore)
	keepsVerdict := func(line, hidden string) bool {
		line, hidden = strings.TrimRight(line, "\r\n"), strings.TrimRight(hidden, "\r\n")
		return failsAlike(line, hidden) && ignoredAlike(line, hidden) && crash.IsReport(line) == crash.IsReport(hidden)
	}
	own := []string{f.Path(SystemFile), f.Path(PlanFile), f.Path(ScenarioFile), f.Path(filepath.Join(CommandsDir, CommandsWork))}
	whole := system.WithSuiteNode(s)
	for _, node := range system.NodeNames(whole, whole.Nodes) {
		place := system.Place{Dir: f.Path(node)}
		own = append(own, place.DataDir(), place.ImageDir())
	}
	hider := secret.New(s.Secrets)
	return filepath.WalkDir(f.Dir, func(path string, entry fs.DirEntry, err error) error {
		switch stays := slices.Contains(own, path); {
		case err != nil:
		case stays && entry.IsDir():
			return fs.SkipDir
		case !stays && entry.Type().IsRegular():
			err = hider.HideInFile(path, func(line, hidden []byte) bool {
				if path == f.Path(JournalFile) {
					return slices.EqualFunc(lastWords(line), lastWords(hidden), ignoredAlike)
				}
				return filepath.Ext(path) != ".log" || keepsVerdict(string(line), string(hidden))
			})
		}
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) { // a file of a node that still runs
			return nil
		}
		return err
	})
}

// HideSecretsOfCommands overwrites the secrets in what the test commands have said so far. The run may still be going on.
func HideSecretsOfCommands(f *Folder, s *system.System) error {
	if len(s.Secrets) == 0 {
		return nil
	}
	err := secret.New(s.Secrets).HideInFile(f.Path(CommandsFile), func(_, _ []byte) bool { return true })
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// matchingAlike returns a function that reports whether the stored patterns under `output` say the same about a line without its secrets
// as the true patterns do about the true line. A pattern may be there to find a secret that is printed.
func matchingAlike(patterns, stored []*regexp.Regexp) func(line, hidden string) bool {
	return func(line, hidden string) bool {
		return slices.EqualFunc(patterns, stored, func(a, b *regexp.Regexp) bool { return a.MatchString(line) == b.MatchString(hidden) })
	}
}

var saidField = regexp.MustCompile(`"Said":("(?:\\.|[^"\\])*")`)

// lastWords returns what the processes in a line of the journal said as they ended. The judge matches `output.ignore` against that.
func lastWords(line []byte) (all []string) {
	for _, found := range saidField.FindAllSubmatch(line, -1) {
		var said string
		if json.Unmarshal(found[1], &said) == nil {
			all = append(all, said)
		}
	}
	return all
}
