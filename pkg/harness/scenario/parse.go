package scenario

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"whitewater/pkg/harness/yamlfile"
)

// Parse reads a scenario file. If it contains mistakes, the error is a [*yamlfile.Error] with all of them.
func Parse(name string, text []byte) (*Scenario, error) {
	s := &Scenario{source: text}
	err := yamlfile.Parse(name, text, s, func(v yamlfile.Value) { s.validate(value{v, &file{scenario: s}}) })
	if err != nil {
		return nil, err
	}
	return s, nil
}

// file collects the parts of a scenario file that later parts refer to.
type file struct {
	scenario *Scenario
	steps    []*Step  // steps validated so far
	bound    []string // names that these steps define with `as`
}

// value is a value in a scenario file.
type value struct {
	yamlfile.Value
	file *file
}

// at returns a value nested in v. Each element of path is a mapping key or a list position.
func (v value) at(path ...any) value { return value{v.At(path...), v.file} }

// Catalogue reads every scenario of a folder: first those at its top, then those in folders below, by name. A scenario named NAME must be
// in the file NAME.yaml.
func Catalogue(files fs.FS) ([]*Scenario, error) {
	var top, below []*Scenario
	var errs []error
	err := fs.WalkDir(files, ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() || path.Ext(name) != ".yaml" {
			return err
		}
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		s, err := Parse(name, text)
		if err != nil {
			errs = append(errs, err)
			return nil
		}
		if want := strings.TrimSuffix(path.Base(name), ".yaml"); s.Name != want {
			errs = append(errs, fmt.Errorf("%s: the scenario in it has the name %q: change it to %q, or rename the file", name, s.Name, want))
		}
		if path.Dir(name) == "." {
			top = append(top, s)
		} else {
			below = append(below, s)
		}
		return nil
	})
	return append(top, below...), errors.Join(append(errs, err)...)
}
