package plan

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"
)

// Catalogue reads every scenario of a folder: first those at its top, then those in folders below, by name. A scenario named NAME must be
// in the file NAME.yaml.
func Catalogue(files fs.FS) ([]*Plan, error) {
	var top, below []*Plan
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
