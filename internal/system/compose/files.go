package compose

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/consts"
)

// readVariables adds those of --env-file, or else of a folder's .env, to those that are set. It reads no file twice: it may be a pipe.
func (r *reader) readVariables(folder string, given []string) error {
	found, err := cli.NewProjectOptions(nil, cli.WithWorkingDirectory(folder), cli.WithEnvFiles(given...))
	if err != nil || slices.Equal(found.EnvFiles, r.envFiles) {
		return err
	}
	if err := checkSizes(found.EnvFiles...); err != nil {
		return err
	}
	r.envFiles = found.EnvFiles
	values, err := readEnv(r.variables, found.EnvFiles)
	r.variables.Merge(values)
	return err
}

// filesOf returns the files that docker compose would read if it were started in a folder.
func (r *reader) filesOf(folder string, o Options) (files []string, err error) {
	if err := r.readVariables(folder, o.EnvFiles); err != nil {
		return nil, err
	}
	r.use(consts.ComposeFilePath)
	r.use(consts.ComposePathSeparator)
	if list := r.variables[consts.ComposeFilePath]; list != "" {
		for file := range strings.SplitSeq(list, cmp.Or(r.variables[consts.ComposePathSeparator], ":")) {
			if _, err := os.Stat(within(folder, file)); err != nil {
				return nil, fmt.Errorf("%w: correct %s", err, consts.ComposeFilePath)
			}
			files = append(files, within(folder, file))
		}
		return files, nil
	}
	found, err := cli.NewProjectOptions(nil, cli.WithWorkingDirectory(folder), cli.WithDefaultConfigPath)
	if err != nil {
		return nil, err
	} else if len(found.ConfigPaths) == 0 {
		return nil, fmt.Errorf("neither this folder nor one above it has %s: name the file", strings.Join(cli.DefaultFileNames, " or "))
	}
	for _, file := range found.ConfigPaths {
		if relative, err := filepath.Rel(found.WorkingDir, file); err == nil && filepath.IsLocal(relative) {
			file = filepath.Join(folder, relative)
		}
		files = append(files, file)
	}
	return files, nil
}

func within(folder, file string) string {
	if filepath.IsAbs(file) {
		return file
	}
	return filepath.Join(folder, file)
}

// warnOfOverride names the override file beside a file that is read alone.
func (r *reader) warnOfOverride(file string) {
	ending := filepath.Ext(file)
	override := strings.TrimSuffix(file, ending) + ".override" + ending
	if _, err := os.Stat(override); err == nil {
		r.warnings.add(override+" is not read: to merge it, name the folder, or each file with -f", "")
	}
}
