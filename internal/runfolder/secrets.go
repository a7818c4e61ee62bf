package runfolder

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"

	"whitewater/internal/secret"
	"whitewater/pkg/harness/system"
)

// SystemText returns a system as SystemFile has it: without its secrets.
func SystemText(s *system.System) ([]byte, error) {
	text, err := s.Marshal()
	if err != nil {
		return nil, err
	}
	return secret.New(s.Secrets).HideInYAML(text,
		"env", "command", "entrypoint", "args", "run", "test", "contents", "files", "files_once", "url", "headers", "password", "token", "output")
}

// HideSecrets overwrites the secrets of a system in all that a verdict or a report is made from. The files of the nodes and the working
// folder of the test commands stay as they are.
func (f *Folder) HideSecrets(s *system.System) error {
	if len(s.Secrets) == 0 {
		return nil
	}
	keepsVerdict, err := f.matchingAlike(s)
	if err != nil {
		return err
	}
	own := []string{f.Path(SystemFile), f.Path(PlanFile), f.Path(ScenarioFile), f.Path(filepath.Join(CommandsDir, CommandsWork))}
	for _, node := range system.NodeNames(s, s.Nodes) {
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
			err = hider.HideInFile(path, func(line, hidden []byte) bool { return filepath.Ext(path) != ".log" || keepsVerdict(line, hidden) })
		}
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) { // a file of a node that still runs
			return nil
		}
		return err
	})
}

// matchingAlike returns a function that reports whether the stored patterns under `output` say the same about a line without its secrets
// as the true patterns do about the true line. A pattern may be there to find a secret that is printed.
func (f *Folder) matchingAlike(s *system.System) (func(line, hidden []byte) bool, error) {
	stored, err := f.System()
	if err != nil {
		return nil, err
	}
	fail, ignore, trueErr := s.Output.Patterns()
	storedFail, storedIgnore, storedErr := stored.Output.Patterns()
	return func(line, hidden []byte) bool {
		return slices.EqualFunc(slices.Concat(fail, ignore), slices.Concat(storedFail, storedIgnore), func(a, b *regexp.Regexp) bool {
			return a.Match(bytes.TrimRight(line, "\r\n")) == b.Match(bytes.TrimRight(hidden, "\r\n"))
		})
	}, errors.Join(trueErr, storedErr)
}
