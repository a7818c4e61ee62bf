package launch

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"whitewater/examples"
	"whitewater/internal/base/shell"
	"whitewater/internal/system"
	"whitewater/internal/system/compose"
)

// FindSystem returns the system that a name, a file or a folder stands for.
func FindSystem(arg string) (*system.System, error) { return Variant{}.FindSystem(arg) }

// Named splits the arguments of a command into that for [Variant.FindSystem], and the rest. With -f, no argument names the system.
func (v Variant) Named(args []string) (name string, rest []string) {
	if len(v.Files) > 0 || len(args) == 0 {
		return "", args
	}
	return args[0], args[1:]
}

// Spelled returns the words that name the system in a command.
func (v Variant) Spelled(name string) string {
	if len(v.Files) == 0 {
		return shell.Quote(name)
	}
	var words []string
	for _, file := range v.Files {
		words = append(words, "-f", file)
	}
	return shell.Join(words...)
}

// FindSystem is like the function of that name, but with --tests or --suite the file needs no client.
func (v Variant) FindSystem(arg string) (*system.System, error) {
	if len(v.Files) > 0 {
		return v.loadCompose(v.Files...)
	}
	if info, err := os.Stat(arg); err == nil && info.IsDir() && !slices.Contains(SystemNames(), arg) {
		return v.loadCompose(arg)
	}
	if strings.ContainsRune(arg, '/') || strings.HasSuffix(arg, ".yaml") || strings.HasSuffix(arg, ".yml") {
		text, err := ReadDescription(arg)
		if err != nil {
			return nil, shell.Usage("%w", err)
		} else if compose.Is(text) {
			return v.loadCompose(arg)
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

// ReadDescription reads a compose file, a system file or a scenario, unless it is too large to be any of these.
func ReadDescription(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, compose.MaxBytes+1))
	if len(text) > compose.MaxBytes {
		return nil, fmt.Errorf("%s is larger than %d MiB: name a YAML file; an archive of images belongs after --load", path, compose.MaxBytes>>20)
	}
	return text, err
}

func (v Variant) loadCompose(paths ...string) (*system.System, error) {
	tests, err := v.testsFolder()
	if err != nil {
		return nil, err
	}
	s, err := compose.Load(paths, compose.Options{Profiles: v.Profiles, EnvFiles: v.EnvFiles, Without: v.Without, Tests: tests, SuiteService: v.SuiteService})
	if err != nil {
		return nil, shell.Usage("the compose file cannot be used:\n%w", err)
	}
	return s, nil
}

func (v Variant) parseSystem(file string, text []byte) (*system.System, error) {
	tests, err := v.testsFolder()
	if err != nil {
		return nil, err
	}
	if len(v.Profiles)+len(v.EnvFiles)+len(v.Without) > 0 {
		return nil, shell.Usage("--profile, --env-file and --without are for compose files, and %s is a system file: leave them out", file)
	}
	if v.SuiteService != "" {
		return nil, shell.Usage("--suite-service is for compose files, and %s is a system file: write `tests: {suite_service: %s}` there", file, v.SuiteService)
	}
	s, err := system.ParseWithSuite(file, text, tests, v.Suite)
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
