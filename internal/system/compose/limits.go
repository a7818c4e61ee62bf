package compose

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

const (
	MaxBytes = 4 << 20 // of a compose file, or a file with variables
	maxFiles = 1000    // compose files of a project
)

// checkSizes refuses files that are too large to be read. One that is missing is for its reader to report.
func checkSizes(files ...string) error {
	for _, file := range files {
		info, err := os.Stat(file)
		if err == nil && (info.Size() > MaxBytes || info.Mode()&fs.ModeDevice != 0 && file != os.DevNull) {
			return fmt.Errorf("%s is larger than %d MiB, which is the limit for compose files and variables: check its name", file, MaxBytes>>20)
		}
	}
	return nil
}

// mentions are the keys of a compose file that make compose-go read other files.
type mentions struct {
	Include  []mention
	Services map[string]struct{ Extends mention }
}

// mention is an entry of include, or the value of extends.
type mention struct {
	Path    yamlfile.Words
	Folder  string         `yaml:"project_directory"`
	EnvFile yamlfile.Words `yaml:"env_file"`
	File    string
}

// UnmarshalYAML implements yaml.Unmarshaler. Mistakes are for compose-go to report.
func (to *mention) UnmarshalYAML(n *yaml.Node) error {
	type keys mention
	if n.Load((*keys)(to)) != nil {
		to.Path = []string{n.Value}
	}
	return nil
}

// survey reads a compose file and those that it leads to, before compose-go does so without a limit. Its paths are relative to "folder".
func (r *reader) survey(file, folder string, variables types.Mapping) error {
	if err := checkSizes(file); err != nil || r.texts[file] != nil {
		return err
	}
	if len(r.texts) == maxFiles {
		return fmt.Errorf("the project has more than %d compose files: include fewer", maxFiles)
	}
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	r.texts[file], _ = os.ReadFile(file) // compose-go reports the error
	locate := func(text string) string {
		path, _ := template.SubstituteWithOptions(text, variables.Resolve, template.WithoutLogging)
		return within(folder, path)
	}
	documents, err := yaml.NewLoader(bytes.NewReader(r.texts[file]))
	for document := (yaml.Node{}); err == nil && documents.Load(&document) == nil; {
		var found mentions
		_ = document.Load(&found) // it takes all that has the right type
		for _, included := range found.Include {
			err = cmp.Or(err, r.surveyIncluded(included, locate, variables))
		}
		for _, s := range found.Services {
			if base := locate(s.Extends.File); s.Extends.File != "" {
				err = cmp.Or(err, r.survey(base, filepath.Dir(base), variables))
			}
		}
	}
	return err
}

func (r *reader) surveyIncluded(included mention, locate func(string) string, variables types.Mapping) error {
	if len(included.Path) == 0 {
		return nil
	}
	folder := filepath.Dir(locate(included.Path[0]))
	if included.Folder != "" {
		folder = locate(included.Folder)
	}
	var envFiles []string
	for _, file := range included.EnvFile {
		envFiles = append(envFiles, locate(file))
	}
	if envFiles == nil {
		envFiles = []string{filepath.Join(folder, ".env")}
	}
	if err := checkSizes(envFiles...); err != nil {
		return err
	}
	own, err := readEnv(variables, envFiles)
	if errors.Is(err, errGrows) { // .env is optional, and compose-go reports the other errors
		return err
	}
	for _, file := range included.Path {
		if err := r.survey(locate(file), folder, variables.Clone().Merge(own)); err != nil {
			return err
		}
	}
	return nil
}

// readEnvFiles gives the services the variables under env_file.
func (r *reader) readEnvFiles() error {
	for _, s := range r.Services {
		if err := r.checkEnvFiles(s.ContainerSpec); err != nil {
			return err
		}
		for _, hook := range s.PreStart {
			if err := r.checkEnvFiles(hook.ContainerSpec); err != nil {
				return err
			}
		}
	}
	resolved, err := r.WithServicesEnvironmentResolved(false)
	if err == nil {
		r.Project = resolved
	}
	return err
}

// checkEnvFiles tries the files under env_file, before compose-go reads them without a limit.
func (r *reader) checkEnvFiles(of types.ContainerSpec) error {
	var files []string
	for _, file := range of.EnvFiles {
		if err := checkSizes(file.Path); err != nil {
			return err
		}
		info, err := os.Stat(file.Path)
		isPlain := file.Format == "" || file.Format == dotenv.DotEnv
		if err == nil && info.Mode().IsRegular() && isPlain { // a pipe can be read only once
			files = append(files, file.Path)
		}
	}
	_, err := readEnv(r.Environment.Clone().Merge(of.Environment.ToMapping()), files)
	if errors.Is(err, errGrows) {
		return err
	}
	return nil // compose-go reports the other errors
}
