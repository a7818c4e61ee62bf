package suite

import (
	"errors"
	"io/fs"
	"os"
	"strings"

	"whitewater/examples"
	"whitewater/internal/compose"
	"whitewater/internal/shell"
	"whitewater/pkg/harness/system"
)

// FindSystem returns the system that a name or the path of a file stands for.
func FindSystem(arg string) (*system.System, error) { return Variant{}.FindSystem(arg) }

// FindSystem is like the function of that name, but with --tests the file needs no client.
func (v Variant) FindSystem(arg string) (*system.System, error) {
	if strings.ContainsRune(arg, '/') || strings.HasSuffix(arg, ".yaml") || strings.HasSuffix(arg, ".yml") {
		text, err := os.ReadFile(arg)
		if err != nil {
			return nil, shell.Usage("%w", err)
		}
		return v.parseSystem(arg, text)
	}
	text, err := examples.Files.ReadFile(arg + ".yaml")
	if errors.Is(err, fs.ErrNotExist) {
		return nil, shell.Usage("no system is called %q: write the path of a system file, which ends in .yaml, or one of %s", arg, strings.Join(SystemNames(), ", "))
	}
	if err != nil {
		return nil, err
	}
	return v.parseSystem(arg, text)
}

func (v Variant) parseSystem(file string, text []byte) (*system.System, error) {
	tests, err := v.testsFolder()
	if err != nil {
		return nil, err
	}
	if compose.Is(text) {
		s, err := compose.Load(file, text, compose.Options{Profiles: v.Profiles, EnvFiles: v.EnvFiles, Tests: tests})
		if err != nil {
			return nil, shell.Usage("the compose file cannot be used:\n%w", err)
		}
		return s, nil
	}
	if len(v.Profiles)+len(v.EnvFiles) > 0 {
		return nil, shell.Usage("--profile and --env-file are for compose files, and %s is a system file: leave them out", file)
	}
	s, err := system.ParseWithTests(file, text, tests)
	if err != nil {
		return nil, shell.Usage("mistakes in a system file:\n%w", err)
	}
	return s, nil
}

// SystemNames returns the systems that come with the harness.
func SystemNames() []string {
	files, err := fs.Glob(examples.Files, "*.yaml")
	if err != nil {
		panic(err) // the pattern is correct
	}
	for i := range files {
		files[i] = strings.TrimSuffix(files[i], ".yaml")
	}
	return files
}
